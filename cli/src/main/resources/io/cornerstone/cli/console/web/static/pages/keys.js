// One level of the tree of keys, or the matches of a search, beside the chosen key.

import { h } from '../lib/dom.js';
import { address, get } from '../lib/api.js';
import { count, number } from '../lib/format.js';
import { badge, button, empty, head, icon, muted, pager, searchField, table } from '../lib/parts.js';
import { KeyPanel } from './key-panel.js';
import { createKey } from './key-editor.js';

/** @typedef {{key: string, keys: number, modRevision: number, hasLease: boolean, purpose?: string}} Entry */

/** @param {string} key */
const folderOf = (key) => key.slice(0, key.lastIndexOf('/') + 1);

/** @param {string} key */
export const keyAddress = (key) => address('keys', { prefix: folderOf(key), key });

/**
 * @param {import('../lib/live.js').Context} context
 * @returns {import('../lib/live.js').Page}
 */
export function keysPage(context) {
  const key = context.parameter('key');
  const given = context.parameter('prefix');
  const prefix = key && !key.startsWith(given) ? folderOf(key) : given;
  const search = context.parameter('search');
  const place = { prefix, search, from: context.parameter('from') };
  const panel = key ? new KeyPanel(context, { ...place, key }) : undefined;
  /** @type {{entries: Entry[], next?: string, searched: number, purpose?: string}} */
  let page;

  /** @param {Entry} entry */
  const link = (entry) => h('a.name', {
    href: address('keys', entry.keys > 0 ? { prefix: entry.key } : { ...place, key: entry.key }),
    'aria-current': entry.keys === 0 && entry.key === key,
  }, icon(entry.keys > 0 ? 'folder' : 'file'), entry.key.slice(prefix.length) || entry.key);

  const noMatch = () => [`No match among ${count(page.searched, 'key')}. `, prefix && h('a', { href: address('keys', { search }) }, 'Search all keys')];

  const list = () => h('section.card', { 'aria-label': 'Keys' },
    h('header', {}, breadcrumbs(prefix), search && muted(`containing “${search}”`)),
    page.purpose && h('p.pad.muted', {}, `Cornerstone keeps the ${page.purpose}  here.`),
    table(page.entries, (entry) => entry.key, [
      { title: 'Name', cell: (entry) => [link(entry), ' ', entry.hasLease && badge('lease'), entry.purpose && h('small', {}, entry.purpose)] },
      { title: '', isRight: true, cell: (entry) => muted(entry.keys > 0 ? count(entry.keys, 'key') : `revision ${number(entry.modRevision)}`) },
    ], search ? noMatch() : 'No keys here that you can read.'),
    pager('keys', place, page.next, search ? `${count(page.searched, 'key')} searched on this page` : `${page.entries.length} on this page`));

  return {
    title: key || prefix || 'Keys',
    list: address('keys', place),
    prefix,
    onChanges: (log) => panel?.onChanges(log),
    async load() {
      try {
        [page] = await Promise.all([get('keys', place), panel?.load()]);
      } catch (error) {
        panel?.invalidate(); // The notice of a failure replaces the page, and with it the cards.
        throw error;
      }
    },
    hasNoMore: () => page.entries.length === 0 && !page.next,
    render: () => [
      head('Keys', 'The store as a tree, split at each slash.',
        searchField(prefix ? `Search under ${prefix}` : 'Search key names', search, (text) => address('keys', { prefix, search: text })),
        context.allowsWrites && button('New key', () => createKey(prefix, (created) => location.assign(keyAddress(created))))),
      h('div.split', {}, list(), panel?.render() ?? h('div.card', {}, empty('Choose a key to see its value and its history.'))),
    ],
  };
}

/** @param {string} prefix */
function breadcrumbs(prefix) {
  const parts = prefix.match(/[^/]*\/|[^/]+$/g) ?? [];
  return h('nav.name', { 'aria-label': 'Path' }, h('a', { href: address('keys') }, 'All keys'),
    parts.map((part, index) => [muted(' › '), h('a', { href: address('keys', { prefix: parts.slice(0, index + 1).join('') }) }, part)]));
}
