// The value of one key and its history.

import { h } from '../lib/dom.js';
import { address, get } from '../lib/api.js';
import { number, size } from '../lib/format.js';
import { button, card, empty, muted } from '../lib/parts.js';
import { diffView, formsOf, fromBase64, valueView } from '../lib/values.js';
import { deleteKey, editKey } from './key-editor.js';

/** @typedef {{value: string, version: number, modRevision: number, createRevision: number, lease?: string}} Version */
/** @typedef {{key: string, versions: Version[], before: 'NOTHING' | 'COMPACTED' | 'MORE'}} History */

const FORM_LABELS = { text: 'Text', json: 'JSON', hex: 'Hex' };

export class KeyPanel {
  #context;
  #place;
  #isDirty = true;
  /** @type {string | undefined} the key as changes spell it; an address may escape other bytes */
  #spelled;
  /** @type {Element[] | undefined} the cards of the last read, until they are shown */
  #cards;

  /**
   * @param {import('../lib/live.js').Context} context
   * @param {{key: string} & Record<string, string>} place the parameters of the page
   */
  constructor(context, place) {
    this.#context = context;
    this.#place = place;
  }

  /** @param {import('../lib/api.js').Changes} log */
  onChanges({ hasGap, changes }) {
    this.#isDirty ||= hasGap || changes.some(({ key }) => key === (this.#spelled ?? key));
  }

  /** Makes the next `load` read the key and build the cards again. */
  invalidate() {
    this.#isDirty = true;
  }

  async load() {
    if (!this.#isDirty) {
      return;
    }
    this.#isDirty = false;
    const { key } = this.#place;
    const revision = this.#context.parameter('revision');
    try {
      /** @type {[History, History | '']} */
      const [latest, older] = await Promise.all([get('key', { key }), revision && get('key', { key, revision })]);
      this.#spelled = latest.key;
      const [current] = latest.versions;
      this.#cards = current ? this.#build(current, older || latest) : [card(key, '', empty('This key does not exist.'))];
    } catch (error) {
      this.#isDirty = true;
      throw error;
    }
  }

  /** Builds nothing between reads, since the differences of large values take time. */
  render() {
    const cards = this.#cards;
    this.#cards = undefined;
    return h('div.content.chosen', { 'data-key': this.#place.key, 'data-keep': !cards, 'data-reveal': true }, cards);
  }

  /**
   * @param {Version} current
   * @param {History} history
   */
  #build(current, history) {
    const { key } = this.#place;
    const bytes = fromBase64(current.value);
    const forms = formsOf(bytes);
    const form = forms.find((one) => one === this.#context.parameter('as')) ?? forms[0];
    const tabs = h('span.tabs', {}, forms.map((one) =>
      h('a', { 'data-key': one, href: address('keys', { ...this.#place, as: one }), 'aria-current': one === form }, FORM_LABELS[one])));
    const actions = this.#context.allowsWrites && [
      button('Edit', () => editKey(key, current)),
      button('Delete', () => deleteKey(key, current)),
    ];
    return [card(key, [tabs, actions], facts(current, bytes.length), valueView(bytes, form)), this.#history(history, form)];
  }

  /**
   * @param {History} history
   * @param {import('../lib/values.js').Form} form
   */
  #history({ versions, before }, form) {
    // The oldest version of a page starts the next one, where its predecessor is known.
    const shown = before === 'MORE' ? versions.slice(0, -1) : versions;
    const sections = shown.map(({ value, version, modRevision }, index) => {
      const previous = versions[index + 1];
      return h('div.version', { 'data-key': modRevision },
        h('p', {}, h('strong', {}, `Version ${number(version)}`), muted(` ${version === 1 ? 'created' : 'written'} at revision ${number(modRevision)}`)),
        previous ? diffView(fromBase64(previous.value), fromBase64(value), form) : valueView(fromBase64(value), form));
    });
    const link = (/** @type {string} */ label, /** @type {number | undefined} */ revision) =>
      h('a', { 'data-key': label, href: address('keys', { ...this.#place, as: this.#context.parameter('as'), revision }) }, label);
    return card('History',
      [this.#context.parameter('revision') && link('Newest', undefined), before === 'MORE' && link('Older', versions.at(-1)?.modRevision)],
      sections, before === 'COMPACTED' && h('footer', {}, 'The cluster has compacted the older versions.'));
  }
}

/**
 * @param {Version} version
 * @param {number} bytes
 */
function facts({ version, modRevision, createRevision, lease }, bytes) {
  const fact = (/** @type {string} */ label, /** @type {import('../lib/dom.js').Child} */ value) =>
    h('div', {}, h('dt', {}, label), h('dd', {}, value));
  return h('dl.facts', {},
    fact('Version', number(version)),
    fact('Changed at revision', number(modRevision)),
    fact('Created at revision', number(createRevision)),
    fact('Size', size(bytes)),
    fact('Lease', lease ? h('a.mono', { href: address('session', { id: lease }) }, lease) : 'none'));
}
