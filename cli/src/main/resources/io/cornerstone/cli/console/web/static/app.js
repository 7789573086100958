// The frame: the session, the navigation, and the page of the current address.

import { h, patch } from './lib/dom.js';
import { address, FORBIDDEN, get, LOGIN_NEEDED, messageOf, post, statusOf, UNAVAILABLE } from './lib/api.js';
import { clock } from './lib/format.js';
import { installShortcuts, showShortcuts } from './lib/keyboard.js';
import { Live } from './lib/live.js';
import { empty, icon, notice } from './lib/parts.js';
import { Scroll } from './lib/scroll.js';
import { brand, loginForm } from './pages/login.js';
import { routeOf, SECTIONS } from './pages/routes.js';

/** @typedef {import('./lib/api.js').Session} Session */
/** @typedef {{page: import('./lib/live.js').Page, live: Live, section: string, name: string, parameters: URLSearchParams, isRewound: boolean}} View */

const THEMES = ['system', 'light', 'dark'];
const QUOTA_MILLIS = 30_000;
const root = /** @type {HTMLElement} */ (document.getElementById('app'));
const scrolling = new Scroll();
/** @type {Session | undefined} */
let session;
/** @type {View | undefined} */
let view;
/** @type {string | undefined} the section whose content is on the screen */
let shownSection;
let quotaWarning = '';

async function start() {
  view?.live.stop();
  view = session = shownSection = undefined;
  document.querySelectorAll('dialog').forEach((dialog) => dialog.remove());
  try {
    session = await get('login');
    navigate();
    void checkQuota();
  } catch (error) {
    if (statusOf(error) === LOGIN_NEEDED) {
      document.title = 'Log in · Cornerstone';
      root.replaceChildren(loginForm(start));
      root.querySelector('input')?.focus();
    } else {
      const cause = { [FORBIDDEN]: 'The console refuses this page. ', [UNAVAILABLE]: 'The cluster is unavailable. ' }[statusOf(error)];
      patch(root, h('div.card.login', {}, brand(), notice('bad', h('strong', {}, cause), messageOf(error))));
      setTimeout(start, 1000);
    }
  }
}

/** @param {boolean} [isRewound] whether the page replaces a later, empty page of its list */
function navigate(isRewound = false) {
  if (!session) {
    return;
  }
  const [, name = '', query] = /^#\/([a-z]*)\??(.*)$/.exec(location.hash) ?? [];
  const parameters = new URLSearchParams(query);
  const { create, section } = routeOf(name);
  view?.live.stop();
  const live = new Live(draw, start);
  const page = create({
    parameter: (key) => parameters.get(key) ?? '',
    allowsWrites: session.allowsWrites,
    now: () => live.now(),
    hasProblem: () => Boolean(live.problem),
  });
  view = { page, live, section, name, parameters, isRewound };
  document.title = `${page.title} · Cornerstone`;
  scrolling.onNavigation(page.list);
  live.start(page);
  draw();
}

/** @param {View} view */
function showFirstPage({ name, parameters }) {
  history.replaceState(history.state, '', address(name, { ...Object.fromEntries(parameters), from: '' }));
  navigate(true);
}

function draw() {
  if (!view || !session) {
    return;
  }
  const { page, live, section } = view;
  if (live.isLoaded && view.parameters.get('from') && page.hasNoMore?.()) {
    showFirstPage(view);
    return;
  }
  const { problem, failure } = live;
  const hadFocus = root.contains(document.activeElement);
  // Within a section, the old content stays until the new one is there, so nothing flickers.
  const keepsContent = !live.isLoaded && !failure && !problem && shownSection === section;
  const isOld = Boolean(problem) && !(page.isStatus && live.isReadInOutage && !problem?.isServer && !failure);
  const showsPage = live.isLoaded && (!failure || problem);
  const content = showsPage ? page.render() : !failure && !problem && empty('Loading…');
  patch(root, h('div.frame', {}, side(session, view), h('main', { tabindex: -1 },
    problem && outage(problem, isOld && live.isLoaded && `This data may be old: it was last current at ${clock(live.now())}. `),
    quotaWarning && !page.isStatus && notice('warn', quotaWarning),
    Boolean(failure) && !problem && notice('bad', messageOf(failure)),
    view.isRewound && h('p.notice', { role: 'status' }, 'The list had no further entries, so this is its first page.'),
    live.isPartial && notice('warn', 'Your user may read more separate ranges than the console watches. Reload to see changes in the others.'),
    h(`div.content.${isOld ? 'is-old' : ''}`, { 'data-keep': keepsContent, 'aria-busy': !live.isLoaded }, !keepsContent && content))));
  shownSection = section;
  if (live.isLoaded || failure) {
    scrolling.onContent();
  }
  if (hadFocus && document.activeElement === document.body) {
    root.querySelector('main')?.focus({ preventScroll: true });
  }
}

/**
 * @param {{text: string, isServer: boolean, hasNoLeader?: boolean}} problem
 * @param {string | false} age
 */
const outage = ({ text, isServer, hasNoLeader }, age) => (hasNoLeader
  ? notice('bad', h('strong', {}, 'No leader. '), age, text)
  : notice('warn', h('strong', {}, isServer ? 'The console’s server is unreachable. ' : 'The cluster is unreachable. '), age, !isServer && `Cause: ${text}`));

async function checkQuota() {
  if (session) {
    ({ warning: quotaWarning } = await get('quota').catch(() => ({ warning: quotaWarning })));
    draw();
  }
}

/**
 * @param {Session} session
 * @param {View} view
 */
function side({ user, isLogin, allowsWrites, keyPrefix }, { live, section }) {
  const plain = (/** @type {string} */ label, /** @type {() => unknown} */ onclick) => h('button.plain', { type: 'button', onclick }, label);
  return h('aside.side', {}, brand(),
    h('nav', { 'aria-label': 'Sections' }, SECTIONS.map(({ page, label, heading }) => [
      heading && h('p', {}, heading),
      h('a', { href: address(page), 'aria-current': page === section && 'page' }, icon(page), label),
    ])),
    h('footer', {},
      h(`span.dot.${live.problem ? 'warn' : 'good'}`, { role: 'status' }, live.problem ? 'Not live' : 'Live'),
      h('span', {}, allowsWrites ? 'Changes allowed' : 'Read-only'),
      keyPrefix && h('span', {}, 'Under ', h('code', {}, keyPrefix)),
      user && h('span', {}, user, isLogin && [' · ', plain('Log out', () => post('logout').finally(start))]),
      h('span', {}, 'Theme: ', plain(theme(), nextTheme)),
      h('span', {}, plain('Keyboard shortcuts', () => showShortcuts(SECTIONS)))));
}

const theme = () => localStorage.getItem('theme') ?? 'system';

function nextTheme() {
  localStorage.setItem('theme', THEMES[(THEMES.indexOf(theme()) + 1) % THEMES.length] ?? 'system');
  document.documentElement.dataset.theme = theme();
  draw();
}

document.documentElement.dataset.theme = theme();
installShortcuts(SECTIONS);
addEventListener('hashchange', () => {
  document.querySelectorAll('dialog').forEach((dialog) => dialog.close());
  if (document.activeElement?.matches('input[type=search]')) {
    root.querySelector('main')?.focus({ preventScroll: true }); // After a search, the shortcuts lead to its results.
  }
  navigate();
});
setInterval(() => void checkQuota(), QUOTA_MILLIS);
void start();
