// Shows the bytes of a value as text, JSON or hexadecimal, and the differences between two values.

import { h } from './dom.js';

/** @typedef {'text' | 'json' | 'hex'} Form */

const SHOWN_CHARACTERS_MAX = 200_000;
const COMPARED_CELLS_MAX = 1_000_000;
const SHOWN_LINES_MAX = 400;
const CONTEXT_LINES = 2;

/** @param {string} base64 */
export const fromBase64 = (base64) => Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));

/** @param {Uint8Array} bytes */
export const toBase64 = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));

/** @param {Uint8Array} bytes */
export const toHex = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(' ');

/** @param {string} text */
export function fromHex(text) {
  const digits = text.replace(/\s/g, '');
  if (digits.length % 2 !== 0 || /[^0-9a-f]/i.test(digits)) {
    throw new Error('Write each byte as two hexadecimal digits.');
  }
  return Uint8Array.from(digits.match(/../g) ?? [], (pair) => parseInt(pair, 16));
}

/** @param {Uint8Array} bytes */
const decode = (bytes) => new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);

/**
 * Returns the text of a value; undefined if it is not UTF-8, or has control characters.
 *
 * @param {Uint8Array} bytes
 */
export function textOf(bytes) {
  const text = decode(bytes);
  return /\uFFFD|[^\P{Cc}\t\r\n]/u.test(text) ? undefined : text;
}

/**
 * Returns the forms that a value can be shown in, the best first.
 *
 * @param {Uint8Array} bytes
 * @returns {[Form, ...Form[]]}
 */
export function formsOf(bytes) {
  const text = textOf(bytes);
  if (text === undefined) {
    return ['hex', 'text'];
  }
  try {
    return JSON.parse(text) instanceof Object ? ['json', 'text', 'hex'] : ['text', 'hex'];
  } catch {
    return ['text', 'hex'];
  }
}

/**
 * Works on the tokens, because parsing would round large numbers and drop repeated names.
 *
 * @param {string} json
 */
function indent(json) {
  let depth = 0;
  const lineBreak = () => `\n${'  '.repeat(Math.min(depth, 40))}`;
  return json.replace(/"(?:[^"\\]|\\.)*"|\[\s*\]|\{\s*\}|[[\]{},:]|\s+/g, (token) => {
    if (token === '{' || token === '[') {
      depth++;
      return token + lineBreak();
    }
    if (token === '}' || token === ']') {
      depth--;
      return lineBreak() + token;
    }
    return token === ',' ? token + lineBreak() : token === ':' ? ': ' : token.trim();
  });
}

/** @param {Uint8Array} bytes */
function dump(bytes) {
  const lines = [];
  for (let at = 0; at < bytes.length; at += 16) {
    const row = bytes.subarray(at, at + 16);
    const letters = Array.from(row, (byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.'));
    lines.push(`${at.toString(16).padStart(6, '0')}  ${toHex(row).padEnd(47)}  ${letters.join('')}`);
  }
  return lines.join('\n');
}

/**
 * @param {Uint8Array} bytes
 * @param {Form} form
 */
export function written(bytes, form) {
  if (form === 'hex') {
    return dump(bytes);
  }
  return form === 'json' && formsOf(bytes)[0] === 'json' ? indent(decode(bytes)) : decode(bytes);
}

/** @param {string} text */
const cut = (text) => (text.length > SHOWN_CHARACTERS_MAX ? `${text.slice(0, SHOWN_CHARACTERS_MAX)}\n… (too long to show whole)` : text);

/**
 * @param {Uint8Array} bytes
 * @param {Form} form
 */
export const valueView = (bytes, form) =>
  h(`pre.value.${form}`, { tabindex: 0 }, bytes.length === 0 ? h('span.muted', {}, '(empty)') : cut(written(bytes, form)));

/**
 * Compares lines by their longest common subsequence. If there are too many, all lines between the
 * common start and the common end count as changed.
 *
 * @param {string[]} before
 * @param {string[]} after
 * @returns {{mark: string, text: string}[]}
 */
function compare(before, after) {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) {
    start++;
  }
  let end = 0;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) {
    end++;
  }
  const [old, next] = [before.slice(start, before.length - end), after.slice(start, after.length - end)];
  const width = next.length + 1;
  const isSmall = old.length * width <= COMPARED_CELLS_MAX;
  const lengths = new Uint32Array(isSmall ? old.length * width : 0);
  const common = (/** @type {number} */ i, /** @type {number} */ j) => lengths[i * width + j] ?? 0;
  for (let i = old.length - 1; isSmall && i >= 0; i--) {
    for (let j = next.length - 1; j >= 0; j--) {
      lengths[i * width + j] = old[i] === next[j] ? common(i + 1, j + 1) + 1 : Math.max(common(i + 1, j), common(i, j + 1));
    }
  }
  const unchanged = (/** @type {string} */ text) => ({ mark: ' ', text });
  const lines = before.slice(0, start).map(unchanged);
  for (let i = 0, j = 0; i < old.length || j < next.length; ) {
    if (old[i] === next[j]) {
      lines.push(unchanged(old[i++] ?? ''));
      j++;
    } else if (i < old.length && common(i + 1, j) >= common(i, Math.min(j + 1, next.length))) {
      lines.push({ mark: '-', text: old[i++] ?? '' });
    } else {
      lines.push({ mark: '+', text: next[j++] ?? '' });
    }
  }
  return lines.concat(before.slice(before.length - end).map(unchanged));
}

/**
 * @param {Uint8Array} before
 * @param {Uint8Array} after
 * @param {Form} form
 */
export function diffView(before, after, form) {
  const linesOf = (/** @type {Uint8Array} */ bytes) => (bytes.length === 0 ? [] : written(bytes, form).split('\n'));
  const lines = compare(linesOf(before), linesOf(after));
  const isShown = lines.map((_, at) =>
    lines.slice(Math.max(0, at - CONTEXT_LINES), at + CONTEXT_LINES + 1).some(({ mark }) => mark !== ' '));
  const shown = lines.flatMap((line, at) => (isShown[at] ? [line] : isShown[at - 1] ? [{ mark: ' ', text: '…' }] : []));
  const rest = shown.length - SHOWN_LINES_MAX;
  return h(`pre.value.diff.${form}`, { tabindex: 0 },
    shown.slice(0, SHOWN_LINES_MAX).map(({ mark, text }) => h(mark === '+' ? 'ins' : mark === '-' ? 'del' : 'span', {}, `${mark} ${cut(text)}`)),
    rest > 0 && h('span.muted', {}, `… and ${rest} more lines`),
    shown.length === 0 && h('span.muted', {}, 'No difference in this form.'));
}
