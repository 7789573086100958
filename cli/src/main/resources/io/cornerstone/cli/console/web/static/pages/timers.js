// The timers with one name, and the delayed items of a queue.

import { h } from '../lib/dom.js';
import { address, change, get } from '../lib/api.js';
import { dateAndTime, duration, number } from '../lib/format.js';
import { ask, badge, button, card, head, muted, notice, pager, searchField, table, tile } from '../lib/parts.js';
import { Handlers, problemBadges, problemNotices } from './handlers.js';
import { asKey, firstLine, keySearchLink, keysLink, nameOf, recipeLink, short, since } from './recipe-parts.js';

/** @typedef {{count: number, due: number, dead: number, paused: number, lacksHandler: boolean, nextAt?: string}} Timers */
/** @typedef {{payload?: string, payloadHex?: string, lastFailure?: import('./queue.js').Failure}} Content */
/** @typedef {Content & {key: string, schedule: string, paused: boolean, nextRun?: string, retryAt?: string, deadLetter?: string}} Timer */
/** @typedef {Content & {id: string, dueAt: string, deliveries: number}} Delayed */

const ACTIONS = {
  run: { verb: 'Run now', effect: 'A handler runs it once more, after the current run, even while it is paused. It keeps its due time and its dead letter.' },
  pause: { verb: 'Pause', effect: 'No due time starts until it is resumed, even if the application sets it again. The current run continues. It keeps its schedule, its payload and its dead letter.' },
  resume: { verb: 'Resume', effect: 'If due times have passed, one run covers them now.' },
};

/**
 * @param {string | undefined} time
 * @param {number} now
 */
function due(time, now) {
  const left = time ? Date.parse(time) - now : 0;
  return time
    ? h('time.due', { datetime: time }, left > 0 ? `in ${duration(left)}` : `due for ${duration(-left)}`, ' ', h('small', {}, dateAndTime(time)))
    : muted('none');
}

/**
 * @param {Timer} timer
 * @param {number} now
 */
const nextRunOf = ({ paused, nextRun, retryAt }, now) => (paused
  ? [badge('Paused', 'warn'), nextRun && h('small', {}, `due ${dateAndTime(nextRun)}`)]
  : [due(nextRun, now), retryAt && h('div', {}, 'retry ', due(retryAt, now))]);

/** @param {Content} content */
const payloadOf = ({ payload, payloadHex }) => payload ?? `0x${payloadHex}`;

/** @param {Content} content */
const contentView = (content) => [
  h('pre.value', {}, payloadOf(content)),
  content.lastFailure && [h('p', {}, `Attempt ${content.lastFailure.delivery} failed on ${dateAndTime(content.lastFailure.time)}:`), h('pre.value', {}, content.lastFailure.error)],
];

/** @type {import('../lib/parts.js').Column<Content>} */
const PAYLOAD = { title: 'Payload', cell: (content) => h('span.mono', {}, short(payloadOf(content))) };

/**
 * @param {number} now
 * @returns {import('../lib/parts.js').Column<import('./recipe-parts.js').Recipe>[]}
 */
export const timerColumns = (now) => [
  { title: 'Name', cell: recipeLink },
  { title: 'Timers', cell: ({ timers }) => [number(timers?.count ?? 0), ' ', Boolean(timers?.paused) && badge(`${number(timers?.paused ?? 0)} paused`, 'warn')] },
  { title: 'Due', cell: (recipe) => [number(recipe.timers?.due ?? 0), ' ', recipe.timers?.lacksHandler && badge('No handler', 'warn'), problemBadges(recipe, now)] },
  { title: 'Running', cell: ({ holderCount }) => number(holderCount) },
  { title: 'Dead letters', cell: ({ timers }) => (timers?.dead ? badge(number(timers.dead), 'bad') : '0') },
  { title: 'Next', isRight: true, cell: ({ timers }) => due(timers?.nextAt, now) },
];

/** @param {{name: string, key: string, failed: string}} search */
const noMatch = ({ name, key, failed }) => [`No timer was found whose key starts with “${key}”. `, failed
  ? h('a', { href: address('timer', { name, key }) }, 'Search the timers without dead letters too')
  : keySearchLink(key, `${asKey(name)}!timers/key/`)];

/**
 * The list of timers searches their names, and each name has a search for the keys of its timers.
 *
 * @param {string[]} names
 * @param {string} key
 */
export const timerSearchLinks = (names, key) => names.length > 0 && h('p.pad', {}, 'Look for a timer with this key in: ',
  names.map((name, index) => [index > 0 && ', ', h('a.name', { href: address('timer', { name, key }) }, name)]));

/**
 * @param {Partial<import('./recipe-parts.js').Recipe>} recipe
 * @param {number} now
 */
const tiles = (recipe, now) => h('div.tiles', {},
  tile('Set', number(recipe.timers?.count ?? 0), recipe.timers?.due ? 'including those that are due' : ['next: ', due(recipe.timers?.nextAt, now)]),
  tile('Due', number(recipe.timers?.due ?? 0), 'waiting for a handler', recipe.waitingSince && [', the first for ', since(recipe.waitingSince, now)]),
  tile('Running', number(recipe.holderCount ?? 0), 'taken by a handler'),
  tile('Paused', number(recipe.timers?.paused ?? 0), 'until they are resumed'),
  tile('Dead letters', h(recipe.timers?.dead ? 'span.bad' : 'span', {}, number(recipe.timers?.dead ?? 0)), 'failed for good'));

/**
 * @param {import('../lib/live.js').Context} context
 * @returns {import('../lib/live.js').Page}
 */
export function timerPage(context) {
  const name = context.parameter('name');
  const place = { name, key: context.parameter('key'), failed: context.parameter('failed'), from: context.parameter('from') };
  /** @type {Partial<import('./recipe-parts.js').Recipe>} */
  let recipe;
  /** @type {{items: Timer[], next?: string}} */
  let page;
  const handlers = new Handlers();

  const processes = () => card('Handlers', '', handlers.render('Timer', 'No process handles these timers now.', context.now()));

  /**
   * @param {string} label
   * @param {string} failed
   */
  const tab = (label, failed) => h('a', { href: address('timer', { name, key: place.key, failed }), 'aria-current': Boolean(failed) === Boolean(place.failed) }, label);

  /** @param {string} key */
  const runningOn = (key) => (recipe.participants ?? []).filter(({ timer }) => timer === key).map((one) => [' ', badge(`Running on ${nameOf(one)}`, 'accent')]);

  const timers = () => table(page.items, ({ key }) => key, [
    { title: 'Key', cell: ({ key, schedule }) => [h('span.name', {}, key), h('small', {}, schedule)] },
    { title: 'Next run', cell: (timer) => [nextRunOf(timer, context.now()), runningOn(timer.key)] },
    PAYLOAD,
    { title: 'Failure', cell: ({ deadLetter, lastFailure }) => [deadLetter && [badge('Dead letter', 'bad'), ` of ${dateAndTime(deadLetter)}`], lastFailure && h('small', {}, firstLine(lastFailure.error))] },
    {
      title: '',
      isRight: true,
      cell: (timer) => h('span.row.actions', {},
        button('View', () => ask({ title: timer.key, content: contentView(timer) })),
        context.allowsWrites && [timer.deadLetter && [button('Retry', () => retry(name, timer)), button('Dismiss', () => dismiss(name, timer))],
          control('run', name, timer), control(timer.paused ? 'resume' : 'pause', name, timer),
          button('Cancel timer', () => cancel(name, timer))]),
    },
  ], place.key ? noMatch(place) : 'No timer was found.');

  return {
    title: name,
    list: address('timer', { name, from: place.from }), // Its tabs and its search are far down on a phone.
    prefix: asKey(name),
    intervalMillis: 2000, // Timers become due without a change of keys.
    async load() {
      [{ recipe = {} }, page] = await Promise.all([get('recipe', { name, shape: 'timers' }), get('timers', place)]);
      handlers.update(recipe, context.now());
    },
    hasNoMore: () => page.items.length === 0 && !page.next,
    render: () => [
      head(name, [h('a', { href: address('timers') }, 'Timers'), ' › ', badge(recipe.name ? 'Timers' : 'Not in use')], keysLink({ name, shape: 'timers' })),
      recipe.timers?.lacksHandler && notice('warn', h('strong', {}, 'No instance handles these timers. '),
        'Start one that calls onDue, and check that it uses the same name and key prefix.'),
      problemNotices(recipe, context.now()),
      tiles(recipe, context.now()),
      recipe.problems && processes(),
      card('Timers', [h('span.tabs', {}, tab('All', ''), tab('With dead letters', '1')),
        searchField('Key starts with…', place.key, (key) => address('timer', { name, key, failed: place.failed }))],
      timers(), pager('timer', place, page.next, `${page.items.length} on this page`)),
      !recipe.problems && processes(),
    ],
  };
}

/**
 * @param {import('../lib/live.js').Context} context
 * @returns {import('../lib/live.js').Page}
 */
export function delayedPage(context) {
  const name = context.parameter('name');
  const place = { name, key: context.parameter('key'), from: context.parameter('from') };
  /** @type {{items: Delayed[], next?: string}} */
  let page;

  const items = () => table(page.items, ({ id }) => id, [
    PAYLOAD,
    { title: 'Due', cell: ({ dueAt }) => due(dueAt, context.now()) },
    { title: 'Deliveries', cell: ({ deliveries, lastFailure }) => [number(deliveries), lastFailure && h('small', {}, firstLine(lastFailure.error))] },
    {
      title: '',
      isRight: true,
      cell: (item) => [
        button('View', () => ask({ title: 'Delayed item', content: [contentView(item), h('p.muted', {}, 'Its id for ctl: ', h('code', {}, item.id))] })),
        context.allowsWrites && button('Cancel item', () => cancelItem(name, item)),
      ],
    },
  ], page.next ? 'None among the items that this page has searched. Go to the next page.' : 'No delayed item was found.');

  return {
    title: name,
    prefix: asKey(name),
    intervalMillis: 2000,
    async load() {
      page = await get('delayed', place);
    },
    hasNoMore: () => page.items.length === 0 && !page.next,
    render: () => [
      head(name, [h('a', { href: address('queues') }, 'Queues'), ' › ', h('a', { href: address('queue', { name }) }, name), ' › Delayed items'],
        searchField('Deduplication key', place.key, (key) => address('delayed', { name, key }))),
      card('Delayed items', '', items(), pager('delayed', place, page.next, `${page.items.length} on this page`)),
    ],
  };
}

/**
 * @param {keyof typeof ACTIONS} action
 * @param {string} name
 * @param {Timer} timer
 */
const control = (action, name, timer) => button(ACTIONS[action].verb, () => ask({
  title: `${ACTIONS[action].verb}: ${timer.key}?`,
  content: [h('p', {}, ACTIONS[action].effect), contentView(timer)],
  verb: ACTIONS[action].verb,
  action: () => change(`timer/${action}`, { name, key: timer.key }),
}));

/**
 * @param {string} name
 * @param {Timer} timer
 */
const cancel = (name, timer) => ask({
  title: `Cancel the timer ${timer.key}?`,
  content: [h('p', {}, 'It is deleted with its payload. A run that has begun goes on. The application can set the timer again.'), contentView(timer)],
  verb: 'Cancel timer',
  isDangerous: true,
  action: () => change('timer/cancel', { name, key: timer.key }),
});

/**
 * @param {string} name
 * @param {Timer} timer
 */
const retry = (name, timer) => ask({
  title: `Retry the dead letter of ${timer.key}?`,
  content: [h('p', {}, 'A handler gets its due time again. The later times of the timer stay.'), contentView(timer)],
  verb: 'Retry',
  action: () => change('timer/retry', { name, key: timer.key }),
});

/**
 * @param {string} name
 * @param {Timer} timer
 */
const dismiss = (name, timer) => ask({
  title: `Dismiss the dead letter of ${timer.key}?`,
  content: [h('p', {}, timer.nextRun ? 'Its due time does not run again. The later times of the timer stay.' : 'The timer has no later time, so it is deleted with its payload.'), contentView(timer)],
  verb: 'Dismiss',
  isDangerous: true,
  action: () => change('timer/dismiss', { name, key: timer.key, time: timer.deadLetter ?? '' }),
});

/**
 * @param {string} name
 * @param {Delayed} item
 */
const cancelItem = (name, item) => ask({
  title: 'Cancel this item?',
  content: [h('p', {}, 'It is deleted with its payload. This cannot be undone.'), contentView(item)],
  verb: 'Cancel item',
  isDangerous: true,
  action: () => change('delayed/cancel', { name, item: item.id }),
});
