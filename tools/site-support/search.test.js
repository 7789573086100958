// Searches the built site in the browser.

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { after, afterEach, before, test } from 'node:test';
import { Browser, eventually } from './browser.js';

const QUERIES = readFileSync(new URL('queries.tsv', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => line && !line.startsWith('#'))
  .map((line) => line.split('\t'))
  .map(([query = '', pages = '']) => ({ query, pages: pages.split(' ') }));
const BACKGROUND = /^(docs\/(internals|adr)\/|tools\/|ARCHITECTURE|CONTRIBUTING|CHANGELOG)/;
const browser = new Browser();

before(async () => {
  await browser.start();
  await browser.open('index.html');
  await eventually('the dialog', () => browser.evaluate(() => [...document.body.children].some((one) => one.shadowRoot?.querySelector('input'))));
  await browser.click('.md-search__button');
  await eventually('the focus', () => browser.evaluate(dialog));
});
afterEach(async () => assert.deepEqual(await browser.errors(), []));
after(() => browser.close());

/** Runs in the page. Returns what the search's dialog shows, once it has the focus. */
function dialog() {
  const root = document.activeElement?.shadowRoot;
  return root && {
    status: root.querySelector('[role=status]')?.textContent ?? '',
    links: [...root.querySelectorAll('a')].map((link) => link.href),
    marked: [...root.querySelectorAll('mark')].map((mark) => mark.textContent),
    isAtRest: root.getAnimations().length === 0,
  };
}

/**
 * Types a query that has results, and returns the files of their pages.
 * @param {string} query
 */
async function search(query) {
  await browser.evaluate(() => {
    const input = /** @type {HTMLInputElement} */ (document.activeElement?.shadowRoot?.querySelector('input'));
    input.value = '';
    input.dispatchEvent(new Event('input'));
  });
  await eventually('an empty list', async () => (await browser.evaluate(dialog))?.status === '');
  await browser.devTools('Input.insertText', { text: query });
  const links = await eventually(`a result for "${query}"`, async () => {
    const shown = await browser.evaluate(dialog);
    return shown?.links.length ? shown.links : undefined;
  });
  return links.map((link) => link.slice(browser.site.length).replace(/\.html.*/, '.md').replace(/(^|\/)index\.md$/, '$1README.md'));
}

for (const [query, ...pages] of /** @type {[string, ...string[]][]} */ ([
  ['distributed lock', 'docs/recipes/locks.md'],
  ['tryLock', 'docs/recipes/locks.md'],
  ['getting started', 'docs/guide/tutorial.md'],
  ['prometheus metrics', 'docs/reference/observe.md'],
  ['CountDownLatch', 'docs/recipes/barriers.md'],
  ['gradle', 'README.md'],
  ['HoldLostException', 'docs/recipes/README.md', 'docs/recipes/locks.md'],
  ['fencing token', 'docs/guide/fencing.md'],
  ['withPrefetch', 'docs/recipes/queues.md'],
  ['NOSPACE', 'docs/operations/memory.md'],
  ['how do I elect leaders', 'docs/recipes/elections.md'], // Fillers, and other forms of the words.
  ['partit', 'docs/recipes/partitions.md'], // An unfinished word.
  ['fenicng', 'docs/guide/fencing.md'], // A typo.
  ['LeaderElectionService', 'docs/recipes/elections.md'], // A name that no page has.
])) {
  test(`the search for "${query}" has ${pages.join(' or ')} among its first three results`, async () => {
    const first = (await search(query)).slice(0, 3);

    assert.ok(first.some((page) => pages.includes(page)), `${first}`);
  });
}

test("at least 36 of a newcomer's 40 searches have their page among the first three results", async (context) => {
  const misses = [];
  for (const { query, pages } of QUERIES) {
    assert.deepEqual(pages.filter((page) => !existsSync(page)), []);
    const first = (await search(query)).slice(0, 3);
    if (!first.some((page) => pages.includes(page))) {
      misses.push(`"${query}" finds ${first.join(', ')}`);
    }
  }

  misses.forEach((miss) => context.diagnostic(miss));
  assert.equal(QUERIES.length, 40);
  assert.ok(QUERIES.length - misses.length >= 36, misses.join('\n'));
});

test('pages for maintainers, design records and the changelog come after all pages for users', async () => {
  for (const query of ['releasing', 'paxos forming', 'changelog', 'upgrading from 0.7.0', 'contributing tests', 'architecture', 'tools']) {
    const pages = await search(query);
    const first = pages.findIndex((page) => BACKGROUND.test(page));

    assert.ok(first >= 0 && pages.slice(first).every((page) => BACKGROUND.test(page)), `${query}: ${pages}`);
  }
});

test('a page is listed once, with its best section and the words marked', async () => {
  const pages = await search('dead letters');
  const shown = await eventually('the end of transitions', async () => {
    const now = await browser.evaluate(dialog);
    return now?.isAtRest ? now : undefined;
  });
  await browser.screenshot('search');

  assert.deepEqual(pages, [...new Set(pages)]);
  assert.match(shown.links[0] ?? '', /queues\.html.*#dead-letters$/);
  assert.equal(shown.marked[0], 'Dead letters');
});
