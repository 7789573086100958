// Creates, changes and deletes keys. Each change applies only to the version that the user has seen.

import { h } from '../lib/dom.js';
import { change, CONFLICT, get, statusOf } from '../lib/api.js';
import { ask, button } from '../lib/parts.js';
import { diffView, fromBase64, fromHex, textOf, toBase64, toHex, valueView } from '../lib/values.js';

/** @typedef {import('./key-panel.js').Version} Version */

/**
 * @param {string} label
 * @param {string} text
 */
function valueField(label, text) {
  const area = /** @type {HTMLTextAreaElement} */ (h('textarea', { name: 'value', rows: 12, spellcheck: 'false' }));
  area.value = text;
  return { area, field: h('label', {}, label, area) };
}

/**
 * @param {string} prefix
 * @param {(key: string) => void} onCreated
 */
export function createKey(prefix, onCreated) {
  const { area, field } = valueField('Value', '');
  ask({
    title: 'Create a key?',
    content: [h('label', {}, 'Key; write other bytes as \\xNN', h('input', { name: 'key', value: prefix, required: true, autocomplete: 'off' })), field],
    verb: 'Create',
    async action(read) {
      try {
        await change('key/put', { key: read('key'), value: toBase64(new TextEncoder().encode(area.value)), modRevision: 0 });
      } catch (error) {
        throw statusOf(error) === CONFLICT ? new Error('This key exists already, so nothing was written.') : error;
      }
      onCreated(read('key'));
    },
  });
}

/**
 * @param {string} key
 * @param {Version} version
 */
export function editKey(key, version) {
  let base = version;
  const original = fromBase64(version.value);
  const text = textOf(original);
  const isHex = text === undefined || text.includes('\r'); // A text area would change the line ends.
  const form = isHex ? 'hex' : 'text';
  const { area, field } = valueField(isHex ? 'Value, in hexadecimal' : 'Value', isHex ? toHex(original) : text);
  const typed = () => (isHex ? fromHex(area.value) : new TextEncoder().encode(area.value));
  const preview = h('div.editor');
  const showPreview = () => {
    try {
      preview.replaceChildren(h('p.muted', {}, `Your change to version ${base.version}:`), diffView(fromBase64(base.value), typed(), form));
    } catch {
      preview.replaceChildren(); // The digits are not complete yet. Saving reports it.
    }
  };
  area.oninput = showPreview;

  /** Shows the other change, and lets the user decide to replace it. */
  async function explainConflict() {
    /** @type {import('./key-panel.js').History} */
    const { versions: [current] } = await get('key', { key });
    if (!current) {
      return new Error('The key was deleted in the meantime, so nothing was written.');
    }
    preview.replaceChildren(h('p.muted', {}, 'The other change:'), diffView(fromBase64(base.value), fromBase64(current.value), form),
      h('p', {}, button(`Apply my text to version ${current.version}`, () => {
        base = current;
        showPreview();
        area.focus();
      })));
    return new Error('The key was changed in the meantime, so nothing was written.');
  }

  ask({
    title: `Change ${key}?`,
    content: [version.lease && h('p.muted', {}, 'The key keeps its lease.'), field, preview],
    verb: 'Save',
    async action() {
      try {
        await change('key/put', { key, value: toBase64(typed()), modRevision: base.modRevision });
      } catch (error) {
        throw statusOf(error) === CONFLICT ? await explainConflict() : error;
      }
    },
  });
}

/**
 * @param {string} key
 * @param {Version} version
 */
export function deleteKey(key, { value, version, modRevision, lease }) {
  const bytes = fromBase64(value);
  ask({
    title: `Delete ${key}?`,
    content: [
      h('p', {}, `This deletes version ${version}, unless the key has changed since.`,
        lease && ' The key has a lease: if it belongs to a lock or an election, its process loses its place at once.'),
      valueView(bytes, textOf(bytes) === undefined ? 'hex' : 'text'),
    ],
    verb: 'Delete',
    isDangerous: true,
    action: () => change('key/delete', { key, modRevision }),
  });
}
