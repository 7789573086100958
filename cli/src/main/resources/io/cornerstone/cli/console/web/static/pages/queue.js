// One queue: its depth, its dead letters, and the processes that use it.

import { h } from '../lib/dom.js';
import { address, change, get } from '../lib/api.js';
import { dateAndTime, duration, number, rate, size } from '../lib/format.js';
import { ask, badge, button, card, head, notice, pager, table, tile } from '../lib/parts.js';
import { plot } from '../lib/plot.js';
import { Handlers, problemNotices } from './handlers.js';
import { asKey, keysLink, short, since } from './recipe-parts.js';

/** @typedef {import('./recipe-parts.js').Item & {payload?: string, payloadHex?: string, payloadBytes: number, cause: string, lastFailure?: Failure}} Letter */
/** @typedef {{error: string, time: string, worker?: string, delivery: number}} Failure */

const DEPTHS_MAX = 500;
const RETRIED_MAX = 10_000; // More may take longer than a page waits.

/**
 * @param {import('../lib/live.js').Context} context
 * @returns {import('../lib/live.js').Page}
 */
export function queuePage(context) {
  const name = context.parameter('name');
  const place = { name, from: context.parameter('from') };
  /** @type {Partial<import('./recipe-parts.js').Recipe>} */
  let queue;
  /** @type {{items: Letter[], next?: string}} */
  let letters;
  /** @type {import('../lib/plot.js').Point[]} */
  let depths = [];
  const handlers = new Handlers();

  const processes = () => card('Producers and consumers', '', handlers.render('Item', 'No process uses this queue now.', context.now()));

  const summary = () => h('div.summary', {}, plot('Waiting items', '', depths, context.now()), h('div.tiles', {},
    tile('Longest wait', queue.waiting ? since(queue.waitingSince, context.now()) : 'None', 'of an item that is due'),
    tile('In progress', number(queue.inFlight ?? 0), 'taken by a consumer'),
    tile('Delayed', number(queue.delayed ?? 0), h('a', { href: address('delayed', { name }) }, 'due at a later time')),
    tile('Dead letters', h(queue.dead ? 'span.bad' : 'span', {}, number(queue.dead ?? 0)), 'no longer delivered')));

  const deadLetters = () => table(letters.items, ({ id }) => id, [
    { title: 'Payload', cell: (letter) => [h('span.mono', {}, short(payloadOf(letter))), h('small', {}, size(letter.payloadBytes))] },
    { title: 'Cause', cell: ({ cause, lastFailure }) => [short(cause), lastFailure && h('small', {}, failedAt(lastFailure, context.now()))] },
    { title: 'Deliveries', cell: ({ deliveries }) => number(deliveries) },
    { title: 'Put', cell: ({ putAt }) => since(putAt, context.now(), ' ago') },
    {
      title: '',
      isRight: true,
      cell: (letter) => [
        button('View', () => ask({ title: 'Dead letter', content: letterView(letter, context.now()) })),
        context.allowsWrites && [button('Retry', () => retry(name, letter)), button('Drop', () => drop(name, letter))],
      ],
    },
  ], 'There are no dead letters. An item becomes one when all its deliveries have failed.');

  return {
    title: name,
    prefix: asKey(name),
    intervalMillis: 2000, // Delayed items become due without a change of keys.
    async load() {
      [{ recipe: queue = {} }, letters] = await Promise.all([get('recipe', { name, shape: 'queue' }), get('dead-letters', place)]);
      depths = [...depths.slice(-DEPTHS_MAX), { time: context.now(), value: queue.waiting ?? 0 }];
      handlers.update(queue, context.now());
    },
    hasNoMore: () => letters.items.length === 0 && !letters.next,
    render: () => [
      head(name, [h('a', { href: address('queues') }, 'Queues'), ' › ', badge(queue.name ? 'Queue' : 'Not in use')], keysLink({ name, shape: 'queue' })),
      queue.lacksConsumer && notice('warn', h('strong', {}, 'This queue has items and no consumer. '),
        'Start a process that takes from it, and check that it uses the same name and key prefix.'),
      problemNotices(queue, context.now()),
      summary(),
      rates(queue),
      queue.problems && processes(),
      queue.nextRetry && nextRetry(queue.nextRetry, context.now()),
      card('Dead letters', context.allowsWrites && (queue.dead ?? 0) > 1 && button('Retry all', () => retryAll(name, queue.dead ?? 0)),
        deadLetters(), pager('queue', place, letters.next, `${letters.items.length} on this page`)),
      !queue.problems && processes(),
    ],
  };
}

/** @param {Partial<import('./recipe-parts.js').Recipe>} queue */
const rates = (queue) => h('div.tiles', {}, /** @type {const} */ ([['Put', 'put'], ['Done', 'done'], ['New dead letters', 'dead']]).map(([label, field]) =>
  tile(label, queue.rates ? `${rate(queue.rates[field])} / s` : '–', queue.rates && `in the last ${duration(queue.rates.windowMillis)}`)));

/**
 * @param {Failure} failure
 * @param {number} now
 */
const failedAt = ({ time, worker }, now) => [since(time, now, ' ago'), worker && ` in ${short(worker)}`];

/**
 * @param {{dueAt: string, lastFailure: Failure}} retry
 * @param {number} now
 */
const nextRetry = ({ dueAt, lastFailure }, now) => card('Next retry', Date.parse(dueAt) > now ? `in ${duration(Date.parse(dueAt) - now)}, on ${dateAndTime(dueAt)}` : 'due now',
  h('p.pad.muted', {}, `Delivery ${lastFailure.delivery} of a delayed item failed `, failedAt(lastFailure, now), ':'),
  h('pre.value', {}, lastFailure.error));

/**
 * @param {Letter} letter
 * @param {number} now
 */
const letterView = (letter, now) => [
  payloadView(letter),
  letter.lastFailure
    ? [h('p', {}, `Delivery ${letter.lastFailure.delivery} of ${letter.deliveries} failed `, failedAt(letter.lastFailure, now), ':'), h('pre.value', {}, letter.lastFailure.error)]
    : h('p', {}, `The cause is ${letter.cause}.`),
  h('p.muted', {}, 'Its id for ctl: ', h('code', {}, letter.id)),
];

/** @param {Letter} letter */
const payloadOf = ({ payload, payloadHex }) => payload ?? `0x${payloadHex}`;

/** @param {Letter} letter */
function payloadView(letter) {
  const shownBytes = letter.payloadHex ? letter.payloadHex.length / 2 : new TextEncoder().encode(letter.payload).length;
  return [
    h('pre.value', {}, payloadOf(letter)),
    shownBytes < letter.payloadBytes && h('p.muted', {}, `The first ${size(shownBytes)} of ${size(letter.payloadBytes)}.`),
  ];
}

/**
 * @param {string} name
 * @param {Letter} letter
 */
const retry = (name, letter) => ask({
  title: 'Retry this item?',
  content: [h('p', {}, `It returns to ${name}, and a consumer gets it again.`), payloadView(letter)],
  verb: 'Retry',
  action: () => change('dead-letter/retry', { name, item: letter.id }),
});

/**
 * @param {string} name
 * @param {Letter} letter
 */
const drop = (name, letter) => ask({
  title: 'Drop this item?',
  content: [h('p', {}, 'It is deleted with its payload. This cannot be undone.'), payloadView(letter)],
  verb: 'Drop',
  isDangerous: true,
  action: () => change('dead-letter/drop', { name, item: letter.id }),
});

/**
 * @param {string} name
 * @param {number} dead
 */
const retryAll = (name, dead) => ask({
  title: dead > RETRIED_MAX ? `Retry the first ${number(RETRIED_MAX)} dead letters?` : `Retry all ${number(dead)} dead letters?`,
  content: h('p', {}, `They return to ${name}, even beyond its capacity. Those that fail again become dead letters again.`),
  verb: 'Retry',
  action: () => change('dead-letter/retry-all', { name, count: Math.min(dead, RETRIED_MAX) }),
});
