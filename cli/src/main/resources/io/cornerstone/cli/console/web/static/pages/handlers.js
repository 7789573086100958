// What the pages of queues and timers share: the problems of their work, and what each handler runs.

import { h } from '../lib/dom.js';
import { duration } from '../lib/format.js';
import { badge, muted, notice, table } from '../lib/parts.js';
import { short, since, stateBadge, who } from './recipe-parts.js';

/** @typedef {{state: string, since?: string, brief: string, explanation: string}} Problem */
/** @typedef {import('./recipe-parts.js').Participant} Participant */
/** @typedef {Partial<import('./recipe-parts.js').Recipe>} Work */

/**
 * @param {Problem} problem
 * @param {number} now
 */
const headline = ({ state, since: start }, now) =>
  `${state.charAt(0).toUpperCase()}${state.slice(1)}${start ? ` for ${duration(now - Date.parse(start))}` : ''}`;

/**
 * @param {Work} work
 * @param {number} now
 */
export const problemNotices = ({ problems = [] }, now) =>
  problems.map((problem) => notice('bad', h('strong', {}, `${headline(problem, now)}. `), problem.explanation));

/**
 * @param {Work} work
 * @param {number} now
 */
export const problemBadges = ({ problems = [] }, now) =>
  problems.map((problem) => [badge(headline(problem, now), 'bad'), h('small', {}, short(problem.brief))]);

/**
 * A process has several keys. It gets a row for each of its runs, or else one for each of its roles.
 *
 * @param {Participant[]} all
 */
function rowsOf(all) {
  const runs = all.filter(({ mode }) => mode === 'item');
  const busy = new Set(runs.map(({ session }) => session));
  const others = all.filter(({ mode, session }) => mode === 'producer' || !busy.has(session));
  return [...runs, ...new Map(others.map((one) => [`${one.session} ${one.mode}`, one])).values()];
}

/** The table of the processes. No key tells when a run began, so it remembers when it first saw each run. */
export class Handlers {
  /** @type {Map<string, number>} */
  #firstSeen = new Map();
  /** @type {Participant[]} */
  #rows = [];

  /**
   * @param {Work} work
   * @param {number} now
   */
  update({ participants = [] }, now) {
    this.#rows = rowsOf(participants);
    this.#firstSeen = new Map(this.#rows.map(keyOf).map((key) => [key, this.#firstSeen.get(key) ?? now]));
  }

  /**
   * @param {'Item' | 'Timer'} noun
   * @param {string} whenEmpty
   * @param {number} now
   */
  render(noun, whenEmpty, now) {
    return table(this.#rows, keyOf, [
      { title: 'Process', cell: who },
      { title: 'Role', cell: (one) => (one.mode === 'item' ? badge('Busy', 'accent') : stateBadge(one, 'queue')) },
      { title: noun, cell: itemOf(now) },
      { title: 'Due', cell: ({ mode, itemDueAt }) => mode === 'item' && since(itemDueAt, now, ' ago') },
      {
        title: 'Busy with it for',
        hint: 'A time that keeps growing shows a handler that hangs',
        cell: (one) => one.mode === 'item' && [muted('at least '), duration(now - (this.#firstSeen.get(keyOf(one)) ?? now)), h('small', {}, 'counted since this page was opened')],
      },
    ], whenEmpty);
  }
}

/** @param {Participant} one */
const keyOf = ({ key, token }) => `${token} ${key}`;

/** @param {number} now */
const itemOf = (now) => (/** @type {Participant} */ { mode, value, timer, itemPutAt }) => mode === 'item'
  && (timer ? h('span.name', {}, timer) : h('span', { title: value }, itemPutAt ? ['put ', since(itemPutAt, now, ' ago')] : 'put at an unknown time'));
