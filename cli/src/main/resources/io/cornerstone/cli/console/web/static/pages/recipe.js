// One lock, semaphore, election, service or group.

import { h } from '../lib/dom.js';
import { address, change, get } from '../lib/api.js';
import { count, number } from '../lib/format.js';
import { ask, badge, button, card, head, muted, table } from '../lib/parts.js';
import { FAMILIES } from './recipe-list.js';
import { asKey, keysLink, kindBadge, nameOf, since, stateBadge, valueOf, who } from './recipe-parts.js';
import { Timeline } from './timeline.js';

/** @typedef {import('./recipe-parts.js').Recipe} Recipe */
/** @typedef {import('./recipe-parts.js').Participant} Participant */

const WORDS = {
  locks: { list: 'Holder and waiters, in order', none: 'It is free: no process holds it or waits for it.', value: 'Description', asked: 'Requested', held: 'Held for', release: 'Ask to release' },
  elections: { list: 'Leader and candidates, in order', none: 'There is no candidate.', value: 'Value', asked: 'Joined', held: 'Leader for', release: 'Ask to resign' },
  services: { list: 'Members', none: 'There are no members.', value: 'Value', asked: 'Joined', held: '', release: '' },
};

/**
 * Holders of a semaphore and readers hold side by side, so their tokens cannot fence.
 * @param {string} kind
 */
const tokenColumn = (kind) => (kind === 'lock' || kind === 'election'
  ? { title: 'Fencing token', hint: 'Greater for each later holder' }
  : { title: 'Token', hint: 'The position in the line; only that of a writer is a fencing token' });

/**
 * @param {import('../lib/live.js').Context} context
 * @param {keyof typeof WORDS} section
 * @returns {import('../lib/live.js').Page}
 */
export function recipePage(context, section) {
  const id = { name: context.parameter('name'), shape: context.parameter('shape') || 'line' };
  const words = WORDS[section];
  const hasHolders = section !== 'services';
  const timeline = new Timeline();
  /** @type {Recipe | undefined} */
  let recipe;
  let after = 0;

  /** @param {Participant} one */
  function action(one) {
    if (one.releaseRequest) {
      return [badge(one.releaseRequest.forced ? 'Release is forced' : 'Asked to release', 'warn'), h('small', {}, one.releaseRequest.reason)];
    }
    return context.allowsWrites && one.role === 'holder' && one.mode !== 'shedlock' && button(words.release, () => askToRelease(id, one, words.release));
  }

  /** @param {Participant} one */
  const heldFor = (one) => (one.heldSince ? since(one.heldSince, context.now()) : timeline.heldAbout(one, context.now()));

  function participants() {
    const { participants: rows = [], kind = 'lock' } = recipe ?? {};
    return table(rows, ({ key, token }) => `${token} ${key}`, [
      hasHolders && { title: '#', cell: (_, index) => muted(index + 1) },
      { title: 'Process', cell: who },
      hasHolders && { title: 'State', cell: (one) => stateBadge(one, kind) },
      rows.some((one) => valueOf(one, kind)) && { title: words.value, cell: (one) => valueOf(one, kind) },
      { title: words.asked, hint: 'By the clock of its host', cell: ({ requestedAt }) => since(requestedAt, context.now(), ' ago') },
      hasHolders && { title: words.held, cell: (one) => one.role === 'holder' && heldFor(one) },
      hasHolders && { ...tokenColumn(kind), cell: ({ token }) => h('span.mono', {}, token) },
      hasHolders && { title: '', isRight: true, cell: action },
    ], words.none);
  }

  return {
    title: id.name,
    prefix: asKey(id.name),
    async load() {
      /** @type {{recipe?: Recipe, revision: number, handOvers: import('./timeline.js').HandOver[]}} */
      const detail = await get('recipe', { ...id, after });
      ({ recipe, revision: after } = detail);
      timeline.add(detail.handOvers, recipe?.participants ?? [], context.now());
    },
    render: () => [
      head(id.name, [h('a', { href: address(section) }, FAMILIES[section].title), ' › ', recipe ? kindBadge(recipe) : badge('Not in use'),
        recipe?.permits ? ` with ${count(recipe.permits, 'permit')}` : ''], keysLink(id)),
      recipe?.possibleKinds && recipe.holderCount === 0 && h('p.muted', {},
        'These processes do not describe themselves, and their keys fit several recipes. If this is a lock or an election, the first one holds it and the others wait.'),
      card(words.list, '', participants(), recipe && (!recipe.complete || recipe.participantCount > recipe.participants.length)
        && h('footer', {}, `The first ${recipe.participants.length} of ${recipe.complete ? '' : 'more than '}${number(recipe.participantCount)}.`)),
      hasHolders && timeline.render(context.now()),
    ],
  };
}

/**
 * @param {{name: string, shape: string}} id
 * @param {Participant} holder
 * @param {string} verb
 */
function askToRelease(id, holder, verb) {
  ask({
    title: `Ask ${nameOf(holder)} to give up ${id.name}?`,
    content: [
      h('p', {}, 'It gets the request at once. If it has not released at the end of the grace period, the release is forced and its work is interrupted. A later holder is not affected.'),
      h('label', {}, 'Reason, which the holder sees', h('input', { name: 'reason', maxlength: 200, autocomplete: 'off' })),
      h('label', {}, 'Grace period in seconds', h('input', { name: 'grace', type: 'number', value: 10, min: 1, max: 3600, required: true })),
    ],
    verb,
    isDangerous: true,
    action: (field) => change('recipe/release', { ...id, token: holder.token, reason: field('reason'), graceSeconds: field('grace') }),
  });
}
