// Compares the site that was built with a group with the one that was built without.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';

const GROUP = 'io.github.the-owner';
const PLAIN = 'target/site';
const WITH_GROUP = 'target/site-work/with-group';
const INSTALL = /mvn (-\w+ )*install -Dquickstart=libraries/;
const pages = readdirSync(PLAIN, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.html') && !file.startsWith('javadoc'));

/**
 * Returns the text of a page as a reader would copy it.
 * @param {string} site
 * @param {string} page
 */
function textOf(site, page) {
  const article = /<article.*<\/article>/s.exec(readFileSync(`${site}/${page}`, 'utf8'))?.[0] ?? assert.fail(`${page} has no article`);
  return article.replace(/<[^>]*>/g, '').replaceAll('&lt;', '<').replaceAll('&gt;', '>');
}

/**
 * Returns the group of each dependency on one of our artifacts, in Maven's or Gradle's form.
 * @param {string} site
 */
function groupsIn(site) {
  const dependency = /([\w.-]+)(?:<\/groupId>\s*<artifactId>|:)cornerstone-(?:bom|cli|server|spring|testkit)/g;
  return pages.flatMap((page) => [...textOf(site, page).matchAll(dependency)].map((match) => `${page}: ${match[1]}`));
}

test('each dependency has the given group, and without one that of the checkout', () => {
  const plain = groupsIn(PLAIN);

  assert.ok(plain.includes('index.html: io.cornerstone') && plain.includes('docs/guide/tutorial.html: io.cornerstone'), plain.join('\n'));
  assert.deepEqual(plain.filter((one) => !one.endsWith(': io.cornerstone')), []);
  assert.deepEqual(groupsIn(WITH_GROUP), plain.map((one) => one.replace('io.cornerstone', GROUP)));
});

test('with a group, no dependency needs an install', () => {
  const advice = /no public repository|mavenLocal|Install the libraries, and/;
  const section = /Add it to your project.*A first program/s;

  assert.deepEqual(pages.filter((page) => advice.test(textOf(WITH_GROUP, page))), []);
  assert.doesNotMatch(textOf(WITH_GROUP, 'docs/guide/tutorial.html'), INSTALL);
  assert.doesNotMatch(section.exec(textOf(WITH_GROUP, 'index.html'))?.[0] ?? assert.fail('no section'), INSTALL);
  assert.match(textOf(PLAIN, 'docs/guide/tutorial.html'), INSTALL);
  assert.match(section.exec(textOf(PLAIN, 'index.html'))?.[0] ?? '', INSTALL);
});

test("the command stays where a page uses the checkout's jar or examples", () => {
  assert.match(textOf(WITH_GROUP, 'index.html'), new RegExp(`A first program.*${INSTALL.source}.*java -cp cli/target/`, 's'));
  for (const example of ['sample-service', 'spring-boot', 'spring-modulith']) {
    assert.match(textOf(WITH_GROUP, `examples/${example}/index.html`), INSTALL);
  }
});

test('packages, module names and all other text stay', () => {
  const rewritten = ['index.html', 'docs/guide/tutorial.html', 'docs/guide/spring-boot.html'];
  const packages = (/** @type {string} */ site) => pages.flatMap((page) => textOf(site, page).match(/io\.cornerstone\.\w+/g) ?? []);

  assert.deepEqual(packages(WITH_GROUP), packages(PLAIN));
  assert.deepEqual(pages.filter((page) => textOf(WITH_GROUP, page).replaceAll(GROUP, 'io.cornerstone') !== textOf(PLAIN, page)).sort(), rewritten.sort());
});

for (const group of ['', 'owner', 'io.github.', 'io/github/owner', 'io.github.a b']) {
  test(`the group "${group}" is refused`, () => {
    const { status, stderr } = spawnSync('tools/site', [`-Dgroup=${group}`, 'https://source.invalid'], { encoding: 'utf8' });

    assert.equal(status, 2);
    assert.match(stderr, /-Dgroup cannot be/);
  });
}
