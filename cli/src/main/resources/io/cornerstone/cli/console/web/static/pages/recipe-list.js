// The lists of recipes: one family, or all of them.

import { h } from '../lib/dom.js';
import { address, get } from '../lib/api.js';
import { count, fineDuration, number, rate } from '../lib/format.js';
import { badge, card, empty, head, muted, pager, searchField, table } from '../lib/parts.js';
import { problemBadges } from './handlers.js';
import { jobColumns } from './job.js';
import { PARTITION_COLUMNS } from './partitions.js';
import { asKey, keySearchLink, keysLink, kindBadge, recipeLink, short, since, valueOf, whoLink } from './recipe-parts.js';
import { timerColumns, timerSearchLinks } from './timers.js';

/** @typedef {import('./recipe-parts.js').Recipe} Recipe */
/** @typedef {import('../lib/parts.js').Column<Recipe>} Column */
/** @typedef {keyof typeof FAMILIES} Family */

const PROBLEM_SEARCH_MILLIS = 10_000;

/**
 * @param {Recipe} recipe
 * @param {string | undefined} role undefined for all
 * @param {number} total
 */
function names({ participants }, role, total) {
  const shown = participants.filter((one) => role === undefined || one.role === role);
  const rest = total - shown.length;
  return total === 0 ? muted('none') : [
    shown.map((one, index) => [index > 0 && ', ', whoLink(one)]),
    rest > 0 && muted(shown.length > 0 ? ` and ${number(rest)} more` : number(rest)),
  ];
}

/** @param {Recipe} recipe */
const keyOf = ({ name, shape }) => `${shape} ${name}`;

/** @type {Column} */
const NAME = { title: 'Name', cell: recipeLink };
/** @type {Column} */
const PLAIN_NAME = { title: 'Name', cell: ({ name }) => h('span.name', {}, name) };
/** @type {Column} For the recipes that have no page of their own. */
const KEYS = { title: '', isRight: true, cell: keysLink };
/** @type {Column} */
const KIND = { title: 'Kind', cell: (recipe) => [kindBadge(recipe), recipe.permits ? h('small', {}, count(recipe.permits, 'permit')) : ''] };

/**
 * @param {string} title
 * @returns {Column}
 */
const holders = (title) => ({
  title,
  cell(recipe) {
    const [first] = recipe.participants;
    const value = first && recipe.holderCount === 1 && valueOf(first, recipe.kind);
    return [names(recipe, 'holder', recipe.holderCount), value && h('small', {}, value)];
  },
});

/**
 * @param {string} title
 * @param {number} now
 * @returns {Column}
 */
const asked = (title, now) => ({ title, isRight: true, hint: 'It may have waited for a part of this time', cell: ({ participants }) => since(participants[0]?.requestedAt, now, ' ago') });

export const FAMILIES = {
  locks: {
    title: 'Locks',
    about: 'Who holds each lock or semaphore, and who waits. A lock is listed while it is held.',
    kinds: ['lock', 'read-write-lock', 'semaphore'],
    columns: (/** @type {number} */ now) => /** @type {Column[]} */ ([
      NAME, KIND, holders('Held by'),
      { title: 'Waiting, in order', cell: (recipe) => names(recipe, 'waiter', recipe.waiterCount) },
      asked('Lock requested', now),
    ]),
  },
  elections: {
    title: 'Elections',
    about: 'Who leads, and who takes over next.',
    kinds: ['election'],
    columns: (/** @type {number} */ now) => /** @type {Column[]} */ ([
      NAME, KIND, holders('Leader'),
      { title: 'Standing by, in order', cell: (recipe) => names(recipe, 'waiter', recipe.waiterCount) },
      asked('Leader joined', now),
    ]),
  },
  jobs: {
    title: 'Jobs',
    about: 'When each scheduled job runs next, and how its last run went.',
    kinds: ['job'],
    columns: jobColumns,
  },
  timers: {
    title: 'Timers',
    about: 'Work that is stored with its time under a key.',
    kinds: ['timers'],
    columns: timerColumns,
  },
  queues: {
    title: 'Queues',
    about: 'How much work waits, and what has failed.',
    kinds: ['queue'],
    columns: (/** @type {number} */ now) => /** @type {Column[]} */ ([
      NAME,
      { title: 'Waiting', cell: (queue) => [number(queue.waiting ?? 0), ' ', queue.lacksConsumer && badge('No consumer', 'warn'), problemBadges(queue, now)] },
      { title: 'In / out per second', hint: 'Put and done, in the last minute', cell: ({ rates }) => (rates ? `${rate(rates.put)} / ${rate(rates.done)}` : muted('measuring')) },
      { title: 'In progress', cell: ({ inFlight = 0 }) => number(inFlight) },
      { title: 'Delayed', cell: ({ delayed = 0 }) => number(delayed) },
      { title: 'Dead letters', cell: ({ dead = 0 }) => (dead > 0 ? badge(number(dead), 'bad') : '0') },
      { title: 'Longest wait', isRight: true, cell: ({ waiting, waitingSince }) => (waiting ? since(waitingSince, now) : muted('none')) },
    ]),
  },
  partitions: {
    title: 'Partitions',
    about: 'Work that instances share out, with one owner for each partition.',
    kinds: ['partitions'],
    columns: () => PARTITION_COLUMNS,
  },
  limiters: {
    title: 'Rate limiters',
    about: 'The limits that instances share. A limiter is listed once it has been used.',
    kinds: ['rate-limiter'],
    columns: (/** @type {number} */ now) => /** @type {Column[]} */ ([
      PLAIN_NAME,
      { title: 'Limit', hint: 'As its last user has set it', cell: ({ limiter }) => limiter && `${number(limiter.permits)} per ${fineDuration(limiter.periodMillis)}` },
      {
        title: 'Free permits',
        cell: ({ limiter }) => limiter && (limiter.available < 0
          ? [badge('Callers wait', 'warn'), muted(` ${number(-limiter.available)} reserved ahead`)]
          : `${number(limiter.available)} of ${number(limiter.burst)}`),
      },
      { title: 'Last used', isRight: true, cell: ({ limiter }) => since(limiter?.usedAt, now, ' ago') },
      KEYS,
    ]),
  },
  once: {
    title: 'One-time tasks',
    about: 'Work that runs until it has completed once. It is listed while it runs, and after it has completed.',
    kinds: ['once'],
    columns: (/** @type {number} */ now) => /** @type {Column[]} */ ([
      PLAIN_NAME,
      { title: 'State', cell: ({ completedAt }) => (completedAt ? [badge('Completed', 'good'), ' ', since(completedAt, now, ' ago')] : badge('Running', 'accent')) },
      { title: 'Instance', cell: (recipe) => (recipe.completedAt ? short(recipe.completedBy ?? '') : names(recipe, 'holder', recipe.holderCount)) },
      { title: 'Waiting', cell: (recipe) => names(recipe, 'waiter', recipe.waiterCount) },
      KEYS,
    ]),
  },
  services: {
    title: 'Services and groups',
    about: 'The instances of each service, and the members of each group.',
    kinds: ['service', 'group', 'double-barrier'],
    columns: () => /** @type {Column[]} */ ([
      NAME, KIND,
      { title: 'Members', cell: (recipe) => names(recipe, 'member', recipe.participantCount) },
      { title: 'Size', isRight: true, cell: ({ participantCount }) => number(participantCount) },
    ]),
  },
};

/**
 * A table for each family. Recipes with problems come first; in the overview, in tables of their own.
 *
 * @param {(typeof FAMILIES)[Family][]} families
 * @param {Recipe[]} recipes
 * @param {Recipe[]} laterProblems
 * @param {number} now
 */
function familyCards(families, recipes, laterProblems, now) {
  const isOverview = families.length > 1;
  const cardsOf = (/** @type {Recipe[]} */ some, /** @type {string} */ suffix) => families.flatMap((family) => {
    const rows = some.filter(({ kind }) => family.kinds.includes(kind));
    const content = table(rows, keyOf, family.columns(now), '');
    return rows.length === 0 ? [] : isOverview ? card(family.title + suffix, '', content) : h('section.card', {}, content);
  });
  const shown = new Set(recipes.map(keyOf));
  const problems = [...recipes.filter(({ needsAttention }) => needsAttention), ...laterProblems.filter((one) => !shown.has(keyOf(one)))];
  const others = recipes.filter(({ needsAttention }) => !needsAttention);
  return isOverview ? [...cardsOf(problems, ' with problems'), ...cardsOf(others, '')] : cardsOf([...problems, ...others], '');
}

/**
 * @param {string} title
 * @param {{prefix: string, problems: string, from: string}} place
 * @param {string | undefined} next
 */
function whyEmpty(title, { prefix, problems, from }, next) {
  if (next) {
    return 'None in the part of the store that this page has searched. Go to the next page, or enter the start of a name.';
  }
  if (from) {
    return 'None in the rest of the store.';
  }
  if (problems) {
    return `No ${title === FAMILIES.jobs.title ? 'job' : 'recipe'} with a problem was found.`;
  }
  return `No ${title.toLowerCase()} ${prefix ? `have a name that starts with “${prefix}”` : 'are in use that you can read'}.`;
}

/**
 * @param {import('../lib/live.js').Context} context
 * @param {Family | 'recipes'} section
 * @returns {import('../lib/live.js').Page}
 */
export function listPage(context, section) {
  const families = section === 'recipes' ? Object.values(FAMILIES) : [FAMILIES[section]];
  const { title, about } = section === 'recipes' ? { title: 'Recipes', about: 'Who holds, who leads, who waits, and how much work is left.' } : FAMILIES[section];
  const prefix = context.parameter('prefix');
  const place = { prefix, problems: context.parameter('problems'), thorough: context.parameter('thorough'), from: context.parameter('from') };
  /** @type {{items: Recipe[], next?: string, skipped: unknown[], tooLong?: string[]}} */
  let page;
  /** @type {Recipe[]} The problems of later pages, which the overview shows on its first. */
  let laterProblems = [];
  let searchedAt = -Infinity;
  /** @type {string[] | undefined} The names of timers, once a search among them has found nothing. */
  let timerNames;
  const kinds = families.flatMap((family) => family.kinds).join();

  function tables() {
    const cards = familyCards(families, page.items, laterProblems, context.now());
    const unsure = page.items.filter(({ kind }) => !families.some((family) => family.kinds.includes(kind)));
    if (unsure.length > 0) {
      cards.push(card(`May be ${title.toLowerCase()} too`, 'Their processes do not describe themselves',
        table(unsure, ({ name }) => name, [NAME, KIND, { title: 'Processes, oldest first', cell: (recipe) => names(recipe, undefined, recipe.participantCount) }], '')));
    }
    const none = whyEmpty(title, place, page.next);
    return cards.length > 0 ? cards : h('div.card', {}, empty([none, prefix && [' ', keySearchLink(prefix)]]), timerSearchLinks(timerNames ?? [], prefix));
  }

  return {
    title,
    prefix: asKey(prefix),
    isRecipes: true,
    // Rates, permits and due times change without a key. Jobs and other tools' instances have keys elsewhere.
    get intervalMillis() {
      return section === 'jobs' || place.problems || laterProblems.length > 0 || page?.items.some(({ kind }) => ['service', 'queue', 'job', 'timers', 'rate-limiter'].includes(kind)) ? 2000 : undefined;
    },
    async load() {
      page = await get('recipes', { ...place, kinds });
      if (section === 'timers' && prefix && page.items.length === 0) {
        timerNames ??= /** @type {Recipe[]} */ ((await get('recipes', { kinds })).items).map(({ name }) => name);
      }
      if (section !== 'recipes' || place.from || place.problems || !page.next) {
        laterProblems = [];
      } else if (context.now() - searchedAt >= PROBLEM_SEARCH_MILLIS) {
        searchedAt = context.now();
        laterProblems = (await get('recipes', { ...place, kinds, problems: 1, from: page.next })).items;
      }
    },
    hasNoMore: () => page.items.length === 0 && !page.next && page.skipped.length === 0 && !page.tooLong?.length,
    render: () => [
      head(title, about,
        (section === 'jobs' || section === 'recipes') && h('span.tabs', {}, h('a', { href: address(section, { prefix }), 'aria-current': !place.problems }, 'All'),
          h('a', { href: address(section, { prefix, problems: 1 }), 'aria-current': Boolean(place.problems) }, 'With problems')),
        searchField('Name starts with…', prefix, (text) => address(section, { prefix: text, problems: place.problems }))),
      tables(),
      pager(section, place, page.next, `${page.items.length} on this page`),
      ...(page.tooLong ?? []).map((name) => h('p.muted', {}, `Skipped ${name}, whose name is too long for the cluster's limit on a request.`)),
      page.skipped.length > 0 && h('p.muted', {}, 'Long runs of other keys were stepped over, so a recipe among them may be missing. ',
        h('a', { href: address(section, { prefix, problems: place.problems, thorough: 1 }) }, 'Look at every key')),
    ],
  };
}
