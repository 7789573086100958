// Partitions: the columns of their list, and the share of each instance.

import { h } from '../lib/dom.js';
import { address, get } from '../lib/api.js';
import { count, dateAndTime, number } from '../lib/format.js';
import { ask, badge, button, card, empty, head, muted, notice, table, tile } from '../lib/parts.js';
import { asKey, firstLine, keysLink, recipeLink, short, since, who, whoLink } from './recipe-parts.js';

/** @typedef {import('./recipe-parts.js').Recipe} Recipe */
/** @typedef {{partition: number, failures: number, since: string, time: string, error: string}} LastError */
/** @typedef {{participant: import('./recipe-parts.js').Participant, count: number, ownedCount: number, owned: string, target: number, imbalance?: string, failing?: string, errors: LastError[]}} Share */
/** @typedef {{count: number, unownedCount: number, unowned: string, failingCount: number, failing: string, checkpoints: number, shares: Share[]}} Partitions */

/** @param {Partitions} partitions */
function state({ count: total, unownedCount, failingCount, shares }) {
  if (shares.length === 0) {
    return badge('No instance', 'bad');
  }
  if (failingCount > 0) {
    return badge(`${number(failingCount)} of ${number(total)} failing`, 'bad');
  }
  if (shares.some((share) => share.count !== total)) {
    return badge('Counts differ', 'warn');
  }
  return unownedCount > 0 || shares.some(({ imbalance }) => imbalance) ? badge('Moving', 'warn') : badge('Balanced', 'good');
}

/** @param {Partitions} partitions */
const owned = ({ count: total, unownedCount }) => (total > 0 ? `${number(total - unownedCount)} of ${number(total)}` : muted('none'));

/**
 * The errors of all instances, newest first.
 *
 * @param {Partitions} partitions
 */
const errorsOf = ({ shares }) => shares
  .flatMap(({ participant, errors }) => errors.map((error) => ({ ...error, participant })))
  .sort((one, other) => Date.parse(other.time) - Date.parse(one.time));

/** @type {import('../lib/parts.js').Column<Recipe>[]} */
export const PARTITION_COLUMNS = [
  { title: 'Name', cell: recipeLink },
  { title: 'State', cell: ({ partitions }) => partitions && [state(partitions), errorsOf(partitions).slice(0, 1).map(({ error }) => h('small.bad', {}, firstLine(error)))] },
  { title: 'Owned', cell: ({ partitions }) => partitions && owned(partitions) },
  { title: 'Instances', isRight: true, cell: ({ participantCount }) => number(participantCount) },
];

/**
 * @param {import('../lib/live.js').Context} context
 * @returns {import('../lib/live.js').Page}
 */
export function sharesPage(context) {
  const name = context.parameter('name');
  /** @type {Recipe | undefined} */
  let recipe;
  return {
    title: name,
    prefix: asKey(name),
    isRecipes: true,
    async load() {
      ({ recipe } = await get('recipe', { name, shape: 'partitions' }));
    },
    render: () => [
      head(name, [h('a', { href: address('partitions') }, 'Partitions'), ' › ', recipe?.partitions ? state(recipe.partitions) : badge('Not in use')],
        keysLink({ name, shape: 'partitions' })),
      recipe?.partitions ? details(recipe.partitions, context.now()) : h('div.card', {}, empty('No instance has these partitions.')),
    ],
  };
}

/**
 * @param {Partitions} partitions
 * @param {number} now
 */
function failures(partitions, now) {
  const errors = errorsOf(partitions).sort((one, other) => one.partition - other.partition);
  const part = errors.length < partitions.failingCount ? `${number(errors.length)} of ${number(partitions.failingCount)}; ` : '';
  return [
    notice('bad', 'A failing task starts again after a pause, on the same instance. It counts as recovered about a minute after its last failure.'),
    card('Last errors', `${part}updated once a minute`, table(errors, ({ partition }) => String(partition), [
      { title: 'Partition', cell: ({ partition }) => h('span.mono', {}, partition) },
      { title: 'Process', cell: ({ participant }) => whoLink(participant) },
      { title: 'Error', cell: ({ error }) => [firstLine(error), error.includes('\n') && h('small', {}, short(error.slice(error.lastIndexOf('\n') + 1)))] },
      { title: 'Failing for', isRight: true, cell: (error) => [since(error.since, now), h('small', {}, `at least ${count(error.failures, 'failure')}`)] },
      { title: '', isRight: true, cell: ({ partition, error, time }) => button('View', () => ask({ title: `Partition ${partition}, ${dateAndTime(time)}`, content: h('pre.value', {}, error) })) },
    ], 'The logs of the instances have the errors.')),
  ];
}

/**
 * @param {Partitions} partitions
 * @param {number} now
 */
const details = (partitions, now) => [
  h('div.tiles', {},
    tile('Failing', partitions.failingCount > 0 ? h('span.bad', {}, number(partitions.failingCount)) : '0',
      partitions.failingCount > 0 ? `${partitions.failingCount > 1 ? 'partitions' : 'partition'} ${short(partitions.failing)}` : 'no instance reports an error'),
    tile('Owned', owned(partitions), 'each by one instance'),
    tile('Instances', number(partitions.shares.length), partitions.shares.some((share) => share.count !== partitions.count) ? 'the count of most instances is in force' : 'share the work'),
    tile('Checkpoints', number(partitions.checkpoints), 'for the next owners')),
  partitions.unownedCount > 0 && notice('warn', `${count(partitions.unownedCount, 'partition')} without an owner: ${short(partitions.unowned)}`),
  partitions.failingCount > 0 && failures(partitions, now),
  card('Instances, oldest first', '', table(partitions.shares, ({ participant }) => String(participant.key), [
    { title: 'Process', cell: ({ participant }) => who(participant) },
    { title: 'Owns', cell: ({ ownedCount, imbalance }) => [number(ownedCount), imbalance && h('small.warn', {}, imbalance)] },
    { title: 'Partitions', cell: (share) => [h('span.mono', {}, share.owned), share.failing && h('small.bad', {}, `failing: ${share.failing}`)] },
  ], 'No instance takes part, so the work is not being done.')),
];
