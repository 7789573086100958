// Keeps one page current: waits for the changes under its prefix, and has it read its data again.

import { get, LOGIN_NEEDED, messageOf, NO_ANSWER, statusOf, UNAVAILABLE } from './api.js';

/**
 * @typedef {object} Page
 * @property {string} title
 * @property {string} [prefix] changes of keys under it make the page read again
 * @property {string} [list] names the list that it shows; a step to a page with the same list does not scroll to the top
 * @property {boolean} [isRecipes] whether only the keys of recipes count
 * @property {number | undefined} [intervalMillis] how often it reads without a change
 * @property {boolean} [isStatus] whether it shows the cluster’s state, which it can read during an outage
 * @property {(log: import('./api.js').Changes) => void} [onChanges]
 * @property {() => Promise<void>} load
 * @property {() => boolean} [hasNoMore] whether the last read of its list has found neither an entry nor a next page
 * @property {() => import('./dom.js').Child} render
 */

/**
 * @typedef {object} Context what a page gets
 * @property {(name: string) => string} parameter from its address; empty if it is missing
 * @property {boolean} allowsWrites
 * @property {() => number} now by the server's clock; stands still while the data is old
 * @property {() => boolean} hasProblem whether the banner of an outage is shown
 */

const PAUSE_MILLIS = 250;
const RETRY_MILLIS = 1000;

/** @param {number} millis */
const sleep = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

export class Live {
  /** @type {{text: string, isServer: boolean, hasNoLeader?: boolean} | undefined} why changes do not arrive */
  outage;
  /** @type {unknown} why the last read has failed */
  failure;
  isLoaded = false;
  /** Whether the last successful read began after changes had stopped arriving. */
  isReadInOutage = false;
  isPartial = false;
  #isStopped = false;
  #isDirty = true;
  #clockOffset = 0;
  #currentAt = Date.now();
  #wake = () => {};
  #draw;
  #onLoginNeeded;

  /**
   * @param {() => void} draw
   * @param {() => void} onLoginNeeded
   */
  constructor(draw, onLoginNeeded) {
    this.#draw = draw;
    this.#onLoginNeeded = onLoginNeeded;
  }

  /** @param {Page} page */
  start(page) {
    void this.#follow(page);
    void this.#read(page);
  }

  stop() {
    this.#isStopped = true;
    this.#wake();
  }

  #reload() {
    this.#isDirty = true;
    this.#wake();
  }

  /** Why the data may be old; undefined while it is live. */
  get problem() {
    const status = statusOf(this.failure);
    const isOutage = status === NO_ANSWER || status === UNAVAILABLE;
    return this.outage ?? (isOutage ? { text: messageOf(this.failure), isServer: status === NO_ANSWER } : undefined);
  }

  now() {
    return (this.problem ? this.#currentAt : Date.now()) + this.#clockOffset;
  }

  /** @param {Page} page */
  async #follow(page) {
    let position = 0;
    while (!this.#isStopped) {
      try {
        /** @type {{log: import('./api.js').Changes, problem?: string, hasNoLeader: boolean, isPartial: boolean, time: number}} */
        const { log, problem, hasNoLeader, isPartial, time } = await get('changes', { position, prefix: page.prefix, recipes: page.isRecipes ? 1 : undefined });
        position = log.position;
        this.isPartial = isPartial;
        if (Math.abs(time - Date.now() - this.#clockOffset) > 1000) {
          this.#clockOffset = time - Date.now();
        }
        page.onChanges?.(log);
        if (log.hasGap || (page.prefix !== undefined && log.changes.length > 0) || (this.outage && !problem)) {
          this.#reload();
        }
        this.outage = problem === undefined ? undefined : { text: problem, isServer: false, hasNoLeader };
      } catch (error) {
        this.outage = { text: messageOf(error), isServer: statusOf(error) === NO_ANSWER };
        this.#check(error);
      }
      if (!this.problem) {
        this.#currentAt = Date.now();
      }
      this.#show();
      await sleep(this.outage ? RETRY_MILLIS : PAUSE_MILLIS);
    }
  }

  /** @param {Page} page */
  async #read(page) {
    while (!this.#isStopped) {
      const start = performance.now();
      this.#isDirty = false;
      const isInOutage = Boolean(this.outage);
      try {
        await page.load();
        this.isLoaded = true;
        this.isReadInOutage = isInOutage;
        this.failure = undefined;
      } catch (error) {
        this.failure = error;
        this.#check(error);
      }
      this.#show();
      // However fast keys change, a page keeps the cluster busy for at most a quarter of the time.
      await sleep(Math.min(Math.max(PAUSE_MILLIS, 3 * (performance.now() - start)), 3000));
      if (!this.#isDirty) {
        await this.#idle(this.failure ? RETRY_MILLIS : page.intervalMillis);
      }
    }
  }

  /** @param {number | undefined} millis */
  #idle(millis) {
    return new Promise((resolve) => {
      this.#wake = () => resolve(undefined);
      if (millis !== undefined) {
        setTimeout(resolve, millis);
      }
    });
  }

  /** @param {unknown} error */
  #check(error) {
    if (statusOf(error) === LOGIN_NEEDED && !this.#isStopped) {
      this.#onLoginNeeded();
    }
  }

  #show() {
    if (!this.#isStopped) {
      this.#draw();
    }
  }
}
