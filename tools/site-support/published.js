// Rewrites pages for a release that is on Maven Central under its owner's group.

const INSTALL = '```\nmvn -q -ntp install -Dquickstart=libraries\n```';

/**
 * The passages that tell a reader to install the libraries, and their replacements.
 * @type {Record<string, [string, string][]>}
 */
const PASSAGES = {
  'README.md': [
    [`The libraries are in no public repository yet, so install them into your local one:\n\n${INSTALL}`, 'The libraries are on Maven Central.'],
    ['  mavenLocal()\n', ''],
    // That program and the server run on the jar of the checkout, so the command moves to them.
    ['After the install, save this as', `This program uses a jar of the checkout. Build it there:\n\n${INSTALL}\n\nThen save this as`],
  ],
  'docs/guide/tutorial.md': [[`Cornerstone is in no public repository yet. So install it first, in its checkout:\n\n${INSTALL}\n\n`, '']],
  'docs/guide/spring-boot.md': [['[Install the libraries](../../README.md#add-it-to-your-project), and add the starter', 'Add the starter']],
};

/**
 * Returns the text with this group in its dependencies, and without the advice to install them.
 * @param {string} page
 * @param {string} text
 * @param {string} group
 * @param {string[]} problems gets a line for each passage that the page no longer has
 */
export function published(page, text, group, problems) {
  let result = text.replace(/(?<=<groupId>)io\.cornerstone(?=<)|\bio\.cornerstone(?=:cornerstone-)/g, group);
  for (const [passage, replacement] of PASSAGES[page] ?? []) {
    if (!result.includes(passage)) {
      problems.push(`${page}: update tools/site-support/published.js, since the page no longer has ${JSON.stringify(passage)}`);
    }
    result = result.replace(passage, replacement);
  }
  return result;
}
