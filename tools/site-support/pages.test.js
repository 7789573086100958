// Runs pages.js on small checkouts.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';

const SCRIPT = fileURLToPath(new URL('pages.js', import.meta.url));
const FILES = {
  '.gitignore': 'target/',
  'Lock.java': '',
  'README.md': '# Front',
  'CONTRIBUTING.md': '# Contributing',
  'examples/README.md': '# Examples',
  'docs/README.md': '# Index\n## Start\n[Locks](locks.md)',
  'docs/locks.md': "# Locks\n## etcd's `--flag`",
};
const checkouts = mkdtempSync(path.join(tmpdir(), 'site-'));

after(() => rmSync(checkouts, { recursive: true }));

/**
 * @param {Record<string, string>} changes
 * @param {string} group
 */
function build(changes, group = '') {
  const cwd = mkdtempSync(path.join(checkouts, 'checkout-'));
  for (const [file, text] of Object.entries({ ...FILES, ...changes })) {
    mkdirSync(path.dirname(path.join(cwd, file)), { recursive: true });
    writeFileSync(path.join(cwd, file), `${text}\n`);
  }
  execFileSync('git', ['init', '--quiet'], { cwd });
  const run = spawnSync(process.execPath, [SCRIPT, 'https://source.invalid/main/', 'target', '1.2.3', group], { cwd, encoding: 'utf8' });
  const page = (/** @type {string} */ file) => readFileSync(path.join(cwd, 'target/site', file), 'utf8');
  return { status: run.status, output: run.stdout + run.stderr, page, frontPage: () => page('index.html') };
}

test('links lead to pages, anchors and source files, and code stays as it is', () => {
  const links = '[a](docs/locks.md#etcds---flag) [b](examples) [`c`](Lock.java) `d[0](e)`\n```\nf[0](g)\n- h\n```';
  const { status, output, frontPage } = build({ 'README.md': links });

  assert.equal(status, 0, output);
  assert.match(frontPage(), /href="docs\/locks.html#etcds---flag">a<.*href="examples\/index.html">b</);
  assert.match(frontPage(), /href="https:\/\/source.invalid\/main\/Lock.java"><code>c</);
  assert.match(frontPage(), /d\[0\]\(e\).*f\[0\]\(g\)\n- h/s);
});

test('a link to a class or package leads to the Javadoc if that has it, and else to the source', () => {
  const sources = ['main/java/p/Api.java', 'main/java/p/package-info.java', 'main/java/p/Hidden.java', 'test/java/p/Api.java'].map((one) => `core/src/${one}`);
  const { status, output, page } = build({
    ...Object.fromEntries([...sources, 'target/api/javadoc/p/Api.html', 'target/api/javadoc/p/package-summary.html'].map((file) => [file, ''])),
    'docs/locks.md': sources.map((file) => `[code](../${file})`).join(' '),
  });

  assert.equal(status, 0, output);
  assert.deepEqual([...page('docs/locks.html').matchAll(/href="([^"]*)">code</g)].map((link) => link[1]), [
    '../javadoc/p/Api.html',
    '../javadoc/p/package-summary.html',
    'https://source.invalid/main/core/src/main/java/p/Hidden.java',
    'https://source.invalid/main/core/src/test/java/p/Api.java',
  ]);
});

test('lists and tables need no empty line before them', () => {
  const { frontPage } = build({ 'README.md': 'Steps:\n1. one\n   - inner\n\nTable:\n| head |\n|---|\n| cell |' });

  assert.match(frontPage(), /<ol>\s*<li>one<ul>\s*<li>inner<.*<td>cell</s);
});

for (const [link, message] of Object.entries({
  'docs/none.md': /none.md leads to no file/,
  'None.java': /None.java leads to no file/,
  'docs/locks.md#none': /anchor does not exist/,
  '#none': /anchor does not exist/,
  'Lock.java#none': /has an anchor, but leads to no page/,
})) {
  test(`a link to ${link} fails the build`, () => {
    const { status, output } = build({ 'README.md': `[broken](${link})` });

    assert.equal(status, 1);
    assert.match(output, message);
  });
}

test('a link of another form fails the build, since nothing would check it', () => {
  const { status, output } = build({ 'README.md': '[a](A.java "title")\n[b][1]\n<a href="C.java">c</a>\n\n[1]: B.java' });

  assert.equal(status, 1);
  assert.match(output, /can be checked.*A\.java.*C\.java.*B\.java/s);
});

test('with a group, a changed passage on the install fails the build, since its advice would stay', () => {
  const { status, output } = build({ 'README.md': 'Install the libraries first.' }, 'io.github.the-owner');

  assert.equal(status, 1);
  assert.match(output, /README.md: update tools\/site-support\/published.js/);
});

test('a page that no index lists fails the build', () => {
  const { status, output } = build({ 'docs/lost.md': '# Lost' });

  assert.equal(status, 1);
  assert.match(output, /lost.md: the navigation lacks this page/);
});
