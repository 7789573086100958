// The parts that pages are made of.

import { h, submitted } from './dom.js';
import { address, messageOf } from './api.js';

/** @typedef {import('./dom.js').Child} Child */
/** @typedef {'good' | 'warn' | 'bad' | 'accent' | ''} Tone */

const ICONS = {
  cluster: 'M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.1M5 11.25h.1',
  recipes: 'M2.5 2.5h4.5v4.5H2.5zM9 2.5h4.5V7H9zM2.5 9H7v4.5H2.5zM9 9h4.5v4.5H9z',
  locks: 'M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 0 1 5 0v2',
  elections: 'M3.5 14V2.5M3.5 3h9l-2 3 2 3h-9',
  queues: 'M2.5 4h11M2.5 8h11M2.5 12h6',
  jobs: 'M2 8a6 6 0 1 0 12 0A6 6 0 1 0 2 8M8 4.5V8l2.5 1.5',
  timers: 'M4 2h8M4 14h8M5 2c0 5 6 7 6 12M11 2c0 5-6 7-6 12',
  partitions: 'M2 8a6 6 0 1 0 12 0A6 6 0 1 0 2 8M8 2v6l5 3.2M8 8l-5 3.2',
  limiters: 'M2.5 3h11L9.5 8v5.5l-3-1.5V8z',
  once: 'M3 8.5l3.5 3.5L13 4.5',
  services: 'M6 2h4v4H6zM2 10h4v4H2zM10 10h4v4h-4zM8 6v2M4 10V8h8v2',
  sessions: 'M1.5 8h3l2-5 3 10 2-5h3',
  keys: 'M2 11a3 3 0 1 0 6 0 3 3 0 1 0-6 0M7.2 8.8l6.3-6.3M11 5l2 2',
  folder: 'M2 3.5h4.5L8 5h6v7.5H2z',
  file: 'M4 2h5l3 3v9H4zM9 2v3h3',
};

/** @param {keyof typeof ICONS} name */
export const icon = (name) => h('svg.icon', { viewBox: '0 0 16 16', 'aria-hidden': true }, h('path', { d: ICONS[name] }));

/**
 * @param {Child} title
 * @param {Child} subtitle
 * @param {Child[]} tools
 */
export const head = (title, subtitle, ...tools) =>
  h('header.head', {}, h('div', {}, h('h1', {}, title), h('p.muted', {}, subtitle)), h('span.row', {}, tools));

/**
 * @param {string} title
 * @param {Child} tools
 * @param {Child[]} content
 */
export const card = (title, tools, ...content) =>
  h('section.card', { 'data-key': title, 'aria-label': title },
    h('header', {}, h('h2', {}, title), h('span.row.muted', {}, tools)), content);

/**
 * @param {string} label
 * @param {Child} value
 * @param {Child[]} details
 */
export const tile = (label, value, ...details) =>
  h('div.card.tile', { 'data-key': label }, label, h('strong', {}, value), h('div', {}, details));

/**
 * @param {string} text
 * @param {Tone} [tone]
 */
export const badge = (text, tone = '') => h(`span.badge.${tone}`, {}, text);

/**
 * @param {Tone} tone
 * @param {Child[]} content
 */
export const notice = (tone, ...content) => h(`p.notice.${tone}`, { role: 'alert' }, content);

/** @param {Child} content */
export const muted = (content) => h('span.muted', {}, content);

/** @param {Child} content */
export const empty = (content) => h('p.empty', {}, content);

/**
 * @param {string} label
 * @param {() => unknown} action
 */
export const button = (label, action) => h('button', { type: 'button', 'data-key': label, onclick: action }, label);

/**
 * @template T
 * @typedef {{title: string, cell: (row: T, index: number) => Child, isRight?: boolean, hint?: string}} Column
 */

/**
 * @template T
 * @param {T[]} rows
 * @param {(row: T) => string} keyOf
 * @param {(Column<T> | false)[]} columns
 * @param {Child} whenEmpty
 */
export function table(rows, keyOf, columns, whenEmpty) {
  if (rows.length === 0) {
    return empty(whenEmpty);
  }
  const shown = columns.filter((column) => column !== false);
  const titles = shown.map(({ title, isRight, hint }) => h(isRight ? 'th.right' : 'th', { scope: 'col', title: hint }, title));
  const heading = shown.find(({ title }) => title !== '#');
  const lines = rows.map((row, index) => h('tr', { 'data-key': keyOf(row) }, shown.map((column) =>
    h(column.isRight ? 'td.right' : column.title === '#' ? 'td.ordinal' : 'td',
      { 'data-label': column !== heading && column.title !== '' && column.title }, column.cell(row, index)))));
  return h('div.scroll', {}, h(shown.length > 2 ? 'table.stacks' : 'table', {}, h('thead', {}, h('tr', {}, titles)), h('tbody', {}, lines)));
}

/**
 * A field that leads to the address that `target` makes of its text.
 *
 * @param {string} label
 * @param {string} value
 * @param {(text: string) => string} target
 */
export function searchField(label, value, target) {
  const onsubmit = (/** @type {Event} */ event) => location.assign(target(submitted(event)('text')));
  return h('form', { role: 'search', 'data-key': value, onsubmit },
    h('input', { type: 'search', name: 'text', value, placeholder: label, 'aria-label': label, autocomplete: 'off' }));
}

/**
 * The links to the first and the next page of a list; nothing if it has only one.
 *
 * @param {string} page
 * @param {Record<string, string>} parameters with `from`, where this page starts
 * @param {string | undefined} next
 * @param {string} summary
 */
export function pager(page, parameters, next, summary) {
  const link = (/** @type {string} */ label, /** @type {string} */ from) =>
    h('a.button', { 'data-key': label, href: address(page, { ...parameters, from }) }, label);
  return Boolean(parameters.from || next) && h('footer', {}, summary,
    h('span.row', {}, parameters.from && link('First page', ''), next && link('Next page', next)));
}

/**
 * Shows a modal form. If its action fails, it shows the error, even if it was closed meanwhile.
 *
 * @param {object} options
 * @param {string} options.title
 * @param {Child} options.content
 * @param {string} [options.verb] the label of the button that runs the action
 * @param {boolean} [options.isDangerous]
 * @param {(field: (name: string) => string) => Promise<unknown>} [options.action]
 */
export function ask({ title, content, verb, isDangerous = false, action }) {
  const dialog = /** @type {HTMLDialogElement} */ (h('dialog', { 'aria-label': title, onclose: () => dialog.remove() }));
  const problem = h('div');
  const confirm = h(isDangerous ? 'button.danger' : 'button.primary', { type: 'submit' }, verb);
  const show = () => {
    document.body.append(dialog);
    dialog.showModal();
  };
  const onsubmit = async (/** @type {Event} */ event) => {
    const field = submitted(event);
    confirm.toggleAttribute('disabled', true);
    try {
      await action?.(field);
      dialog.close();
    } catch (error) {
      problem.replaceChildren(notice('bad', messageOf(error)));
      confirm.toggleAttribute('disabled', false);
      if (!dialog.open) {
        show();
      }
    }
  };
  dialog.append(h('form', { onsubmit }, h('h2', {}, title), content, problem,
    h('div.row', {}, button(action ? 'Cancel' : 'Close', () => dialog.close()), action && confirm)));
  show();
}
