// The records of recipes, and the words and cells that all pages use for them.

import { h } from '../lib/dom.js';
import { address } from '../lib/api.js';
import { duration } from '../lib/format.js';
import { badge, muted } from '../lib/parts.js';

/** @typedef {keyof typeof KINDS} Kind */
/** @typedef {{name: string, application?: string, instance?: string, host?: string, process: number, startedAt: string}} Identity */
/** @typedef {{name: string, keyPrefix?: string, shape: string, kind: Kind, possibleKinds?: Kind[]}} Named */
/** @typedef {{id: string, deliveries: number, putAt?: string}} Item */

/**
 * @typedef {object} Participant
 * @property {'holder' | 'waiter' | 'member'} role
 * @property {string} [mode]
 * @property {string} [session]
 * @property {number} token
 * @property {number} permits
 * @property {string} [key]
 * @property {string} [value]
 * @property {string} [valueHex]
 * @property {Identity} [identity]
 * @property {string} [instance]
 * @property {string} [requestedAt]
 * @property {string} [heldSince]
 * @property {string} [heldAtLeastSince]
 * @property {string} [itemPutAt]
 * @property {string} [itemDueAt]
 * @property {string} [timer]
 * @property {{reason: string, graceMillis: number, forced: boolean}} [releaseRequest]
 */

/**
 * @typedef {Named & {
 *   complete: boolean, needsAttention: boolean, permits?: number,
 *   holderCount: number, waiterCount: number, participantCount: number, participants: Participant[],
 *   waiting?: number, inFlight?: number, delayed?: number, dead?: number, oldest?: Item,
 *   waitingSince?: string, problems?: import('./handlers.js').Problem[],
 *   nextRetry?: {dueAt: string, lastFailure: import('./queue.js').Failure},
 *   lacksConsumer?: boolean, rates?: {put: number, done: number, dead: number, windowMillis: number},
 *   keys: string, job?: import('./job.js').Job, partitions?: import('./partitions.js').Partitions,
 *   limiter?: {permits: number, periodMillis: number, burst: number, available: number, usedAt: string},
 *   timers?: import('./timers.js').Timers, completedBy?: string, completedAt?: string
 * }} Recipe
 */

export const KINDS = {
  lock: { label: 'Lock', page: 'lock' },
  'read-write-lock': { label: 'Read-write lock', page: 'lock' },
  semaphore: { label: 'Semaphore', page: 'lock' },
  election: { label: 'Election', page: 'election' },
  queue: { label: 'Queue', page: 'queue' },
  job: { label: 'Job', page: 'job' },
  timers: { label: 'Timers', page: 'timer' },
  partitions: { label: 'Partitions', page: 'shares' },
  'rate-limiter': { label: 'Rate limiter', page: 'limiters' },
  once: { label: 'Run once', page: 'once' },
  service: { label: 'Service', page: 'service' },
  group: { label: 'Group', page: 'service' },
  'double-barrier': { label: 'Double barrier', page: 'service' },
};

const SHORT_CHARACTERS_MAX = 120;

/** @param {string} text */
export const short = (text) => (text.length > SHORT_CHARACTERS_MAX ? `${text.slice(0, SHORT_CHARACTERS_MAX).replace(/\p{Surrogate}$/u, '')}…` : text);

/** @param {string | undefined} text */
export const firstLine = (text) => short(text?.split('\n', 1)[0] ?? '');

/**
 * Writes the name of a recipe as a key.
 *
 * @param {string} name
 */
export const asKey = (name) => name.replaceAll('\\', '\\\\');

/** @param {Named} recipe */
export const recipeLink = ({ name, keyPrefix, shape, kind }) => h('a.name', {
  href: address(KINDS[kind].page, kind === 'rate-limiter' || kind === 'once' // These have only a list.
    ? { prefix: name }
    : { name, keyPrefix, shape: shape === 'read-write' || shape === 'timed' ? shape : undefined }),
}, name);

/** @param {Named} recipe */
export const kindBadge = ({ kind, possibleKinds }) => (possibleKinds
  ? h('span.badge', { title: `Its keys do not tell. It may be: ${possibleKinds.join(', ')}.` }, `${KINDS[kind].label}, probably`)
  : badge(KINDS[kind].label));

/** @param {{identity?: Identity, instance?: string, session?: string}} one */
export const nameOf = ({ identity, instance, session }) =>
  short(identity?.name ?? instance ?? (session ? `session ${session}` : 'another tool'));

/** @param {{identity?: Identity, instance?: string, session?: string}} one */
export const whoLink = (one) => (one.session ? h('a', { href: address('session', { id: one.session }) }, nameOf(one)) : muted(nameOf(one)));

/** @param {{identity?: Identity, instance?: string, session?: string}} one */
export function who(one) {
  const { name, application, instance, host, process } = one.identity ?? {};
  const hasOwnName = name !== undefined && name === instance && !name.startsWith(`process ${process}`);
  return [whoLink(one), hasOwnName && h('small.process', {}, short([application, host, `pid ${process}`].filter(Boolean).join(' · ')))];
}

/**
 * The description or value of a participant, unless it only repeats its name.
 *
 * @param {Participant} one
 * @param {Kind} kind
 */
export function valueOf({ value, valueHex, identity, instance }, kind) {
  const isInternal = kind === 'semaphore' || value === (instance ?? identity?.instance);
  return isInternal ? '' : short(value ?? `0x${valueHex}`);
}

/**
 * The time since a moment, with the moment itself as a tooltip.
 *
 * @param {string | undefined} time
 * @param {number} now
 * @param {string} [suffix]
 */
export const since = (time, now, suffix = '') => (time
  ? h('time', { datetime: time, title: new Date(time).toLocaleString('en-GB') }, duration(now - Date.parse(time)), suffix)
  : muted('unknown'));

/**
 * @param {Participant} one
 * @param {Kind} kind
 */
export function stateBadge({ role, mode, permits }, kind) {
  if (kind === 'queue') {
    return mode === 'item' ? badge('Works on an item', 'good') : badge(mode === 'producer' ? 'Producer' : 'Consumer');
  }
  if (role === 'holder' && (kind === 'job' || kind === 'once' || kind === 'partitions')) {
    return badge(kind === 'partitions' ? 'Owns some' : 'Runs it', 'good');
  }
  if (role === 'member') {
    return badge(kind === 'service' || kind === 'job' ? 'Instance' : 'Member');
  }
  if (kind === 'election') {
    return role === 'holder' ? badge('Leads', 'good') : badge('Stands by');
  }
  const what = mode === 'read' || mode === 'write' ? ` to ${mode}` : permits > 1 ? `, ${permits} permits` : '';
  return role === 'holder' ? badge(`Holds${what}`, 'good') : badge(`Waits${what}`, 'warn');
}

/**
 * For a search by the start of a name that has found nothing.
 *
 * @param {string} text
 * @param {string} [prefix] the folder to search in
 */
export const keySearchLink = (text, prefix) => h('a', { href: address('keys', { prefix, search: asKey(text) }) }, 'Search for keys that contain it');

/**
 * Returns the parameters of the page of keys that shows those of a recipe.
 *
 * @param {{name: string, shape: string, keyPrefix?: string}} recipe
 * @param {'live' | 'history'} jobPart a job has its history in a folder of its own
 * @returns {import('../lib/api.js').Parameters}
 */
function placeOfKeys({ name, shape, keyPrefix = '' }, jobPart) {
  const start = asKey(name);
  switch (shape) {
    case 'timers':
    case 'partitions':
      return { prefix: `${start}!${shape}/` };
    case 'job':
      return { prefix: asKey(`${keyPrefix}cornerstone/jobs/${jobPart}/${name.slice(keyPrefix.length)}!`) };
    case 'timed':
      return { prefix: start, key: start };
    case 'limiter':
    case 'once':
      return { prefix: `${start}!${shape}`, key: `${start}!${shape}` };
    default:
      return { prefix: `${start}/` };
  }
}

/** @param {{name: string, shape: string, keyPrefix?: string}} recipe */
export const keysLink = (recipe) => h('a.button', { href: address('keys', placeOfKeys(recipe, 'live')) }, 'Show its keys');

/** @param {{name: string, shape: string, keyPrefix?: string}} job */
export const historyKeysLink = (job) => h('a', { href: address('keys', placeOfKeys(job, 'history')) }, 'Show the keys of its history');
