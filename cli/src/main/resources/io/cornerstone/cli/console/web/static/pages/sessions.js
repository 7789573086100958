// The sessions, and all that one of them holds.

import { h } from '../lib/dom.js';
import { address, get } from '../lib/api.js';
import { count, duration } from '../lib/format.js';
import { card, empty, head, muted, pager, table, tile } from '../lib/parts.js';
import { keyAddress } from './keys.js';
import { kindBadge, nameOf, recipeLink, since, stateBadge, valueOf, who } from './recipe-parts.js';

/** @typedef {import('./recipe-parts.js').Named & {participant: import('./recipe-parts.js').Participant}} Place */
/** @typedef {{session: string, instance?: string, identity?: import('./recipe-parts.js').Identity, ttlSeconds: number, remainingSeconds: number, complete: boolean, places: Place[]}} Session */

/** @typedef {{ttlSeconds: number, remainingSeconds: number, keys: string[], keyCount: number}} Lease */

const RENEWAL_MILLIS = 3000; // Renewals change no key.

/**
 * @param {Session} session
 * @param {string} role
 */
function recipesWith({ places, complete }, role) {
  const named = new Map(places.filter(({ participant }) => participant.role === role).map((place) => [place.name, place]));
  return [[...named.values()].map((place, index) => [index > 0 && ', ', recipeLink(place)]), !complete && role === 'holder' && h('small', {}, 'and maybe more')];
}

/**
 * @param {import('../lib/live.js').Context} context
 * @returns {import('../lib/live.js').Page}
 */
export function sessionsPage(context) {
  const place = { from: context.parameter('from') };
  /** @type {{items: Session[], next?: string}} */
  let page;
  return {
    title: 'Sessions',
    prefix: '',
    isRecipes: true,
    intervalMillis: RENEWAL_MILLIS,
    async load() {
      page = await get('sessions', place);
    },
    hasNoMore: () => page.items.length === 0 && !page.next,
    render: () => [
      head('Sessions', 'A session is the lease of a process. When it expires, the process loses all that it holds.'),
      h('section.card', {}, table(page.items, ({ session }) => session, [
        { title: 'Process', cell: who },
        { title: 'Holds or leads', cell: (session) => recipesWith(session, 'holder') },
        { title: 'Waits for', cell: (session) => recipesWith(session, 'waiter') },
        { title: 'Takes part in', cell: (session) => recipesWith(session, 'member') },
        {
          title: 'Time to live',
          isRight: true,
          hint: 'Until the session expires, unless its process renews it',
          cell: ({ remainingSeconds, ttlSeconds }) => [duration(remainingSeconds * 1000), muted(` of ${duration(ttlSeconds * 1000)}`)],
        },
      ], page.next ? 'None among the leases that this page has searched. Go to the next page.' : 'No session takes part in a recipe that you can read.'),
      pager('sessions', place, page.next, `${page.items.length} on this page`)),
    ],
  };
}

/**
 * @param {import('../lib/live.js').Context} context
 * @returns {import('../lib/live.js').Page}
 */
export function sessionPage(context) {
  const id = context.parameter('id');
  /** @type {Session | undefined} */
  let session;
  /** @type {Lease | undefined} */
  let lease;

  /** @param {Session} session */
  const details = ({ identity, ttlSeconds, remainingSeconds, places, complete }) => [
    h('div.tiles', {},
      tile('Application', identity?.application ?? muted('unknown'), !identity && 'this process does not describe itself'),
      tile('Host', identity?.host ?? muted('unknown'), identity && `process ${identity.process}`),
      tile('Process started', since(identity?.startedAt, context.now(), ' ago')),
      tile('Time to live', duration(remainingSeconds * 1000), `a renewal resets it to ${duration(ttlSeconds * 1000)}`)),
    card('What it holds and takes part in', '', table(places, ({ participant }) => `${participant.token} ${participant.key}`, [
      { title: 'Name', cell: recipeLink },
      { title: 'Kind', cell: kindBadge },
      { title: 'State', cell: ({ participant, kind }) => stateBadge(participant, kind) },
      { title: 'Value', cell: ({ participant, kind }) => kind !== 'queue' && kind !== 'timers' && valueOf(participant, kind) },
      { title: 'Requested or joined', isRight: true, cell: ({ participant }) => since(participant.requestedAt, context.now(), ' ago') },
    ], ''), !complete && h('footer', {}, 'It takes part in more recipes than are shown.')),
  ];

  return {
    title: `Session ${id}`,
    prefix: '',
    isRecipes: true,
    intervalMillis: RENEWAL_MILLIS,
    async load() {
      ({ session, lease } = await get('session', { id }));
    },
    render: () => [
      head(session ? nameOf(session) : `Lease ${id}`, [h('a', { href: address('sessions') }, 'Sessions'), ' › ', h('code', {}, id)]),
      session ? details(session) : lease ? plainLease(lease) : h('div.card', {}, empty('This lease has ended.')),
    ],
  };
}

/** @param {Lease} lease */
const plainLease = ({ ttlSeconds, remainingSeconds, keys, keyCount }) => [
  h('p.muted', {}, 'This lease is alive, and takes part in no recipe that you can read.'),
  h('div.tiles', {}, tile('Time to live', duration(remainingSeconds * 1000), `a renewal resets it to ${duration(ttlSeconds * 1000)}`)),
  card('Keys that end with it', '',
    table(keys, (key) => key, [{ title: 'Key', cell: (key) => h('a.name', { href: keyAddress(key) }, key) }], 'None that you can read.'),
    keyCount > keys.length && h('footer', {}, `The first ${keys.length} of ${count(keyCount, 'key')}.`)),
];
