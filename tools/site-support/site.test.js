// Reads the built site in the browser.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, afterEach, before, test } from 'node:test';
import { Browser, eventually } from './browser.js';

const PHONE_WIDTH = 375;
const browser = new Browser();

before(() => browser.start());
afterEach(async () => assert.deepEqual(await browser.errors(), []));
after(() => browser.close());

/** Runs in the page. Returns the search's results, once its dialog has the focus. */
function searchResults() {
  const dialog = document.activeElement?.shadowRoot;
  return dialog && [...dialog.querySelectorAll('a')].map((link) => link.href.replace(/[?#].*/, ''));
}

/** Runs in the page. Returns whether no transition is under way, so that a screenshot shows the final state. */
function isAtRest() {
  return (document.activeElement?.shadowRoot ?? document).getAnimations().length === 0;
}

for (const [words, page] of Object.entries({
  'fencing token': 'docs/guide/fencing.html',
  withPrefetch: 'docs/recipes/queues.html',
  NOSPACE: 'docs/operations/memory.html',
})) {
  test(`the search for "${words}" has ${page} among its first three results`, async () => {
    await browser.open('index.html');
    await eventually('the dialog', () => browser.evaluate(() => [...document.body.children].some((one) => one.shadowRoot?.querySelector('input'))));
    await browser.click('.md-search__button');
    await eventually('the focus', () => browser.evaluate(searchResults));
    await browser.devTools('Input.insertText', { text: words });
    await eventually('a result', async () => (await browser.evaluate(searchResults))?.length);
    await eventually('the end of transitions', () => browser.evaluate(isAtRest));
    await browser.screenshot(`search-${words.replace(' ', '-')}`);

    const first = (await browser.evaluate(searchResults))?.slice(0, 3);
    assert.ok(first?.includes(browser.site + page), `${first}`);
  });
}

test('the front page is the README, and a button copies its code', async () => {
  await browser.open('index.html');
  await browser.screenshot('front-page');
  await browser.devTools('Browser.grantPermissions', { permissions: ['clipboardReadWrite', 'clipboardSanitizedWrite'] });
  await browser.click('[data-md-type=copy]');

  const copied = await eventually('the copy', () => browser.evaluate(() => navigator.clipboard.readText()));
  assert.equal(copied.trim(), /```\w*\n(.*?)\n```/s.exec(readFileSync('README.md', 'utf8'))?.[1]);
});

test('a wide table scrolls on a phone, and its first column stays in view', async () => {
  await browser.open('index.html', PHONE_WIDTH);
  await eventually('the table', () => browser.evaluate(() => document.querySelector('#speed ~ .md-typeset__scrollwrap') !== null));
  await browser.evaluate(() => document.querySelector('#speed + p')?.scrollIntoView());
  await browser.screenshot('table-left');
  const { pageWidth, firstColumn, lastColumn } = await browser.evaluate(() => {
    const frame = document.querySelector('#speed ~ .md-typeset__scrollwrap');
    frame?.scrollBy(frame.scrollWidth, 0);
    return {
      pageWidth: document.documentElement.scrollWidth,
      firstColumn: frame?.querySelector('td')?.getBoundingClientRect(),
      lastColumn: frame?.querySelector('td:last-child')?.getBoundingClientRect(),
    };
  });
  await browser.screenshot('table-right');

  assert.ok(pageWidth <= PHONE_WIDTH, `the page is ${pageWidth} pixels wide`);
  assert.ok(firstColumn && firstColumn.left >= 0 && firstColumn.width >= 150, JSON.stringify(firstColumn));
  assert.ok(lastColumn && lastColumn.left >= firstColumn.right && lastColumn.right <= PHONE_WIDTH, JSON.stringify(lastColumn));
});

test('a diagram is drawn', async () => {
  await browser.open('docs/guide/fencing.html');

  await eventually('the diagram', () => browser.evaluate(() => document.querySelector('div.mermaid')?.clientHeight));
  await browser.screenshot('diagram');
});

for (const [folder, expected] of Object.entries({ javadoc: 'io.cornerstone.recipes', 'javadoc-kotlin': 'io.cornerstone.kotlin' })) {
  test(`the navigation leads to ${folder}, which has no internal package`, async () => {
    await browser.open('docs/recipes/locks.html');
    await browser.evaluate((link) => /** @type {HTMLElement} */ (document.querySelector(link)).click(), `nav a[href$="/${folder}/index.html"]`);
    await eventually(expected, () => browser.evaluate((text) => document.body?.innerText.includes(text), expected));
    await browser.screenshot(folder);

    assert.doesNotMatch(await browser.evaluate(() => document.body.innerText), /\.(internal|wire|tap|seam)\b/);
  });
}
