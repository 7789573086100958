// One queue: its depth, its dead letters, and the processes that use it.

import { h } from '../lib/dom.js';
import { address, get, post } from '../lib/api.js';
import { number, size } from '../lib/format.js';
import { ask, badge, button, card, head, pager, table, tile } from '../lib/parts.js';
import { plot } from '../lib/plot.js';
import { asKey, keysLink, short, since, stateBadge, who } from './recipe-parts.js';

/** @typedef {import('./recipe-parts.js').Item & {payload?: string, payloadHex?: string, payloadBytes: number}} Letter */

const DEPTHS_MAX = 500;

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

  const summary = () => h('div.summary', {}, plot('Waiting items', '', depths, context.now()), h('div.tiles', {},
    tile('Oldest item', queue.oldest ? since(queue.oldest.putAt, context.now()) : 'None', 'waiting or in progress'),
    tile('In progress', number(queue.inFlight ?? 0), 'taken by a consumer'),
    tile('Delayed', number(queue.delayed ?? 0), 'due at a later time'),
    tile('Dead letters', h(queue.dead ? 'span.bad' : 'span', {}, number(queue.dead ?? 0)), 'no longer delivered')));

  const deadLetters = () => table(letters.items, ({ id }) => id, [
    { title: 'Payload', cell: (letter) => [h('span.mono', {}, short(payloadOf(letter))), h('small', {}, `${size(letter.payloadBytes)} · item ${letter.id}`)] },
    { title: 'Deliveries', cell: ({ deliveries }) => number(deliveries) },
    { title: 'Put', cell: ({ putAt }) => since(putAt, context.now(), ' ago') },
    {
      title: '',
      isRight: true,
      cell: (letter) => [
        button('View', () => ask({ title: `Item ${letter.id}`, content: payloadView(letter) })),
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
    },
    render: () => [
      head(name, [h('a', { href: address('queues') }, 'Queues'), ' › ', badge(queue.name ? 'Queue' : 'Not in use')], keysLink(name)),
      summary(),
      card('Dead letters', '', deadLetters(), pager('queue', place, letters.next, `${letters.items.length} on this page`)),
      card('Producers and consumers', '', table(queue.participants ?? [], ({ key, token }) => `${token} ${key}`, [
        { title: 'Process', cell: who },
        { title: 'Role', cell: (one) => stateBadge(one, 'queue') },
        { title: 'Item', cell: ({ mode, value }) => mode === 'item' && h('span.mono', {}, short(value ?? '')) },
      ], 'No process uses this queue now.')),
    ],
  };
}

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
  action: () => post('dead-letter/retry', { name, item: letter.id }),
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
  action: () => post('dead-letter/drop', { name, item: letter.id }),
});
