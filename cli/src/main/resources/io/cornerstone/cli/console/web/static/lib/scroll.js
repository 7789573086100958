// Decides where a page begins. The browser cannot, because the content arrives after the address has changed.

/** An element counts as in view if this much of it fits below its start. */
const VISIBLE_PIXELS_MIN = 200;

export class Scroll {
  /** @type {Map<string, number>} for each entry of the history that was left */
  #positions = new Map();
  #entry = '';
  /** @type {string | undefined} */
  #list;
  /** @type {{top: number, isReturn: boolean} | undefined} until the content is there */
  #pending;

  constructor() {
    history.scrollRestoration = 'manual';
  }

  /**
   * Call it when the address has changed, and before the content does.
   *
   * @param {string | undefined} list pages with the same list keep the position
   */
  onNavigation(list) {
    const current = this.#pending?.top ?? scrollY;
    if (history.state === this.#entry) { // The address was replaced, so there is no way back to the old one.
      this.#positions.delete(this.#entry);
    } else {
      this.#positions.set(this.#entry, current);
    }
    this.#entry = history.state ?? String(Math.random());
    history.replaceState(this.#entry, '');
    const left = this.#positions.get(this.#entry);
    const isSameList = list !== undefined && list === this.#list;
    this.#pending = { top: left ?? (isSameList ? current : 0), isReturn: left !== undefined };
    this.#list = list;
  }

  /** Scrolls once for each navigation. On a new page, an element with `data-reveal` comes into view. */
  onContent() {
    if (!this.#pending) {
      return;
    }
    scrollTo(0, this.#pending.top);
    const chosen = this.#pending.isReturn ? null : document.querySelector('[data-reveal]');
    const top = chosen?.getBoundingClientRect().top ?? 0;
    if (top < 0 || top > innerHeight - VISIBLE_PIXELS_MIN) {
      chosen?.scrollIntoView();
    }
    this.#pending = undefined;
  }
}
