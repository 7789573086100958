// Builds the pages of the site from the Markdown of the checkout in the current folder.
// Usage: node pages.js SOURCE_URL FOLDER VERSION [GROUP], with Zensical on the PATH and the Javadoc in FOLDER/api. The result is FOLDER/site.
//
// Zensical reads one folder, so the pages are copied into FOLDER/docs, each with its path in the checkout.
// Zensical checks the links between pages and their anchors. This script checks the links to other files.

import { spawnSync, execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { posix as path } from 'node:path';
import process from 'node:process';
import { published } from './published.js';

/** @typedef {string | {[title: string]: string | Entry[]}} Entry A page, a link or a section of the navigation. */

const INDEX = 'docs/README.md';
const CODE_BLOCK = /(^```[^]*?^```$)/m;
const LINK = /(`[^`\n]+`)|\]\((?![a-z]+:)([^)#\s]+)(#[^)\s]*)?\)/g;
const UNCHECKED_LINK = /\]\([^)\s]*\s.*|^\[[^\]]+\]: .*|<(?:a|img) .*/gm; // With a title or a space, by reference, or in HTML.
const LIST_OR_TABLE = /^([-*] |\d+\. |\|)/;
const JAVA_SOURCE = /\/src\/(?:main|simulation)\/java\/(.+)\.java$/;

const [sourceUrl = '', folder = '', version = '', group = ''] = process.argv.slice(2);
const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { encoding: 'utf8' })
  .split('\0')
  .filter((file) => existsSync(file));
const pages = files.filter((file) => file.endsWith('.md'));
const images = files.filter((file) => file.startsWith('docs/images/'));
const unlisted = new Set(pages);
/** @type {string[]} */
const problems = [];

/** @param {string} page */
function read(page) {
  return readFileSync(page, 'utf8');
}

/** @param {string} file of this script's folder */
function own(file) {
  return new URL(file, import.meta.url);
}

/**
 * Returns the page of the Javadoc for the source file of a class or package, if the Javadoc has one.
 * @param {string} file
 */
function javadocOf(file) {
  const name = JAVA_SOURCE.exec(file)?.[1]?.replace(/package-info$/, 'package-summary');
  const page = `javadoc/${name}.html`;
  return name && existsSync(path.join(folder, 'api', page)) ? page : undefined;
}

/**
 * Returns the file or folder of the checkout that a link names. A folder with a README stands for that page.
 * @param {string} page
 * @param {string} link
 */
function targetOf(page, link) {
  const target = path.join(path.dirname(page), link).replace(/\/$/, '');
  const readme = path.join(target, 'README.md');
  return pages.includes(readme) ? readme : target;
}

/**
 * Returns the address that a link has in the site.
 * @param {string} page
 * @param {string} link
 * @param {string} anchor
 */
function addressOf(page, link, anchor) {
  const target = targetOf(page, link);
  if (pages.includes(target) || images.includes(target)) {
    return path.relative(path.dirname(page), target) + anchor;
  }
  if (!files.some((file) => file === target || file.startsWith(`${target}/`))) {
    problems.push(`${page}: the link to ${link} leads to no file`);
  } else if (anchor) {
    problems.push(`${page}: the link to ${link}${anchor} has an anchor, but leads to no page`);
  }
  const javadoc = javadocOf(target);
  return javadoc ? path.relative(path.dirname(page), javadoc) : `${sourceUrl.replace(/\/$/, '')}/${target}`;
}

/**
 * Unlike a git host, Zensical needs an empty line before a list or a table,
 * and four spaces before the content of a list's item.
 * @param {string} prose
 */
function inZensicalsDialect(prose) {
  let isInListOrTable = false;
  const lines = prose.split('\n').map((line) => {
    const begins = !isInListOrTable && LIST_OR_TABLE.test(line);
    isInListOrTable = begins || (isInListOrTable && line !== '' && !line.startsWith('#'));
    return begins ? `\n${line}` : line.replace(/^ {2,3}(?=\S)/, '    ');
  });
  return lines.join('\n');
}

/** @param {string} page */
function converted(page) {
  const text = group ? published(page, read(page), group, problems) : read(page);
  const parts = text.split(CODE_BLOCK).map((part) => {
    if (part.startsWith('```')) {
      return `\n${part}\n`;
    }
    for (const link of part.replace(LINK, '').match(UNCHECKED_LINK) ?? []) {
      problems.push(`${page}: only links of the form [text](path) can be checked: ${link}`);
    }
    return inZensicalsDialect(part).replace(LINK, (_, code, link, anchor = '') => code ?? `](${addressOf(page, link, anchor)})`);
  });
  // The theme loads Mermaid from another host, unless the page has loaded it.
  if (parts.some((part) => part.startsWith('\n```mermaid'))) {
    parts.push(`\n<script src="${path.relative(path.dirname(page), 'mermaid/mermaid.min.js')}"></script>\n`);
  }
  return parts.join('');
}

/**
 * Lists the pages that a text links to, unless they are listed already. The pages of a linked folder form a section.
 * @param {string} page
 * @param {string} text
 * @returns {Entry[]}
 */
function listLinked(page, text) {
  /** @type {Entry[]} */
  const entries = [];
  for (const link of text.matchAll(LINK)) {
    const target = link[2] ? targetOf(page, link[2]) : '';
    const inFolder = pages.filter((one) => path.dirname(one) === target && unlisted.delete(one));
    if (inFolder.length > 0) {
      const title = text.slice(text.lastIndexOf('[', link.index) + 1, link.index);
      entries.push({ [title.charAt(0).toUpperCase() + title.slice(1)]: inFolder });
    } else if (unlisted.delete(target)) {
      entries.push(target);
    }
  }
  return entries;
}

/**
 * Returns a section for each heading of the index. The examples and the pages for contributors have their own indexes.
 * @returns {Entry[]}
 */
function navigation() {
  const ownIndexes = { Examples: 'examples/README.md', Contributing: 'CONTRIBUTING.md' };
  ['README.md', INDEX, ...Object.values(ownIndexes)].forEach((page) => unlisted.delete(page));
  const sections = read(INDEX).split(/^## /m).slice(1);
  return [
    'README.md',
    INDEX,
    ...sections.map((section) => ({ [section.slice(0, section.indexOf('\n'))]: listLinked(INDEX, section) })),
    { Javadoc: [{ Java: 'javadoc/index.html' }, { Kotlin: 'javadoc-kotlin/index.html' }] },
    ...Object.entries(ownIndexes).map(([title, page]) => ({ [title]: [page, ...listLinked(page, read(page))] })),
  ];
}

/** @param {string} file */
function placeFor(file) {
  const place = path.join(folder, 'docs', file);
  mkdirSync(path.dirname(place), { recursive: true });
  return place;
}

/** Puts our search in the place of the theme's worker. A browser finds the libraries only by a path, so they go beside it. */
function installSearch() {
  const workers = path.join(folder, 'site/assets/javascripts/workers');
  const worker = readdirSync(workers).find((file) => /^search\..*\.js$/.test(file));
  if (!worker) {
    throw new Error(`the theme has no worker for the search in ${workers}`);
  }
  writeFileSync(path.join(workers, 'search.js'), readFileSync(own('search.js'), 'utf8').replace(/ from '(\w+)';/g, " from './$1.js';"));
  for (const [name, file] of Object.entries({
    [worker]: 'search-worker.js',
    'minisearch.js': 'node_modules/minisearch/dist/es/index.js',
    'minisearch.LICENSE': 'node_modules/minisearch/LICENSE.txt',
    'stemmer.js': 'node_modules/stemmer/index.js',
    'stemmer.LICENSE': 'node_modules/stemmer/license',
  })) {
    cpSync(own(file), path.join(workers, name));
  }
}

['docs', 'theme', 'site'].forEach((old) => rmSync(path.join(folder, old), { recursive: true, force: true }));
pages.forEach((page) => writeFileSync(placeFor(page), converted(page)));
images.forEach((image) => cpSync(image, placeFor(image)));
cpSync(own('site.css'), placeFor('site.css'));
cpSync(own('theme'), path.join(folder, 'theme'), { recursive: true });
const settings = path.join(folder, 'zensical.yml');
const added = Object.entries({ site_name: `Cornerstone ${version}`, repo_url: sourceUrl, nav: navigation() });
writeFileSync(settings, readFileSync(own('zensical.yml'), 'utf8') + added.map(([name, value]) => `${name}: ${JSON.stringify(value)}\n`).join(''));
unlisted.forEach((page) => problems.push(`${page}: the navigation lacks this page; link to it from ${INDEX} or CONTRIBUTING.md`));

problems.forEach((problem) => console.error(problem));
const build = spawnSync('zensical', ['build', '--clean', '--strict', '--config-file', settings], { stdio: 'inherit' });
if (build.error) {
  throw build.error;
}
if (build.status === 0) {
  installSearch();
}
process.exitCode = build.status === 0 && problems.length === 0 ? 0 : 1;
