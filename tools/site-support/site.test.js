// Reads the built site in the browser.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { after, afterEach, before, test } from 'node:test';
import { Browser, eventually } from './browser.js';

const PHONE_WIDTH = 375;
const VERSION = /^ {2}<version>(.*)</m.exec(readFileSync('pom.xml', 'utf8'))?.[1];
const browser = new Browser();

before(() => browser.start());
afterEach(async () => assert.deepEqual(await browser.errors(), []));
after(() => browser.close());

test('the front page is the README, and a button copies its code', async () => {
  await browser.open('index.html');
  await browser.screenshot('front-page');
  await browser.devTools('Browser.grantPermissions', { permissions: ['clipboardReadWrite', 'clipboardSanitizedWrite'] });
  await browser.click('[data-md-type=copy]');

  const copied = await eventually('the copy', () => browser.evaluate(() => navigator.clipboard.readText()));
  assert.equal(copied.trim(), /```\w*\n(.*?)\n```/s.exec(readFileSync('README.md', 'utf8'))?.[1]);
});

test('the header shows the version, and links to the source', async () => {
  await browser.open('docs/recipes/locks.html');
  await browser.screenshot('locks');
  const { text, link } = await browser.evaluate(() => ({
    text: document.querySelector('header')?.innerText,
    link: document.querySelector('header a.md-source')?.getAttribute('href'),
  }));

  assert.ok(text?.includes(`Cornerstone ${VERSION}`) && text.includes('Source'), text);
  assert.equal(link, 'https://source.invalid/cornerstone');
  // With this attribute, the theme asks the git hosts that it knows for statistics. The host of this test is none of them.
  assert.ok(await browser.evaluate(() => !document.querySelector('[data-md-component=source]')));
});

/** Runs in the page. Returns the longest line of each block of Java that is wider than its frame. */
function linesCutOff() {
  return [...document.querySelectorAll('.language-java pre > code')]
    .filter((block) => block.scrollWidth > block.clientWidth)
    .map((block) => (block.textContent ?? '').split('\n').reduce((longest, line) => (line.length > longest.length ? line : longest)));
}

test('a line of 90 characters fits at 1,400 pixels, and one of 120 is noticed', async () => {
  await browser.open('docs/recipes/locks.html');
  const lines = [90, 120].map((length) => 'x'.repeat(length));
  await browser.evaluate((...texts) => document.querySelectorAll('.language-java pre > code').forEach((block, i) => (block.textContent = texts[i] ?? '')), ...lines);

  assert.deepEqual(await browser.evaluate(linesCutOff), lines.slice(1));
});

test('no block of Java on the front page, in a guide or in a recipe is cut off at 1,400 pixels', async () => {
  const pages = ['docs/guide', 'docs/recipes'].flatMap((folder) => readdirSync(`target/site/${folder}`).map((file) => `${folder}/${file}`));
  const cutOff = [];
  for (const page of ['index.html', ...pages]) {
    await browser.open(page);
    cutOff.push(...(await browser.evaluate(linesCutOff)).map((line) => `${page}: ${line}`));
  }

  assert.deepEqual(cutOff, []);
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

test('the Javadoc begins with the version, the four main types, and their packages', async () => {
  await browser.open('javadoc/index.html');
  const { title, types, packages } = await browser.evaluate(() => ({
    title: document.querySelector('h1')?.innerText,
    types: [...document.querySelectorAll('main li a')].map((link) => link.textContent),
    packages: [...document.querySelectorAll('#all-packages-table .col-first a')]
      .sort((one, other) => one.getBoundingClientRect().top - other.getBoundingClientRect().top)
      .map((link) => link.textContent?.split('.')[2]),
  }));

  assert.equal(title, `Cornerstone ${VERSION}`);
  assert.deepEqual(types, ['Coordinator', 'Client', 'TestCluster', 'EmbeddedServer']);
  assert.deepEqual(packages.filter((name, i) => name !== packages[i - 1]), ['recipes', 'client', 'protocol', 'testkit', 'server', 'spring', 'cli']);
});
