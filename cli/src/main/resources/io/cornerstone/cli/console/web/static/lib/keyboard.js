// Shortcuts. Everything also works with Tab and Enter.

import { h } from './dom.js';
import { address } from './api.js';
import { ask, table } from './parts.js';

/** @typedef {{page: string, label: string, letter: string}} Target */

/** @param {Target[]} targets */
export function showShortcuts(targets) {
  const rows = [
    ...targets.map(({ letter, label }) => ({ keys: ['g', letter], effect: `Go to ${label}` })),
    { keys: ['/'], effect: 'Search' },
    { keys: ['j'], effect: 'Next row' },
    { keys: ['k'], effect: 'Previous row' },
    { keys: ['?'], effect: 'This list' },
  ];
  ask({
    title: 'Keyboard shortcuts',
    content: table(rows, ({ effect }) => effect, [
      { title: 'Keys', cell: ({ keys }) => keys.map((key) => [h('kbd', {}, key), ' ']) },
      { title: 'Effect', cell: ({ effect }) => effect },
    ], ''),
  });
}

/** @param {number} step */
function moveFocus(step) {
  const links = [...document.querySelectorAll('main tbody tr')].flatMap((row) => row.querySelector('a') ?? []);
  const at = links.findIndex((link) => link.closest('tr')?.contains(document.activeElement));
  links[at < 0 ? 0 : at + step]?.focus();
}

/** @param {Target[]} targets */
export function installShortcuts(targets) {
  let previous = '';
  document.addEventListener('keydown', (event) => {
    const isTyping = event.target instanceof Element && event.target.closest('input, textarea, dialog');
    if (isTyping || event.ctrlKey || event.metaKey || event.altKey) {
      return;
    }
    const target = previous === 'g' && targets.find(({ letter }) => letter === event.key);
    previous = event.key;
    if (target) {
      location.assign(address(target.page));
    } else if (event.key === 'j' || event.key === 'k') {
      moveFocus(event.key === 'j' ? 1 : -1);
    } else if (event.key === '?') {
      showShortcuts(targets);
    } else if (event.key === '/') {
      event.preventDefault();
      /** @type {HTMLElement | null} */ (document.querySelector('input[type=search]'))?.focus();
    }
  });
}
