// Builds and updates elements. Strings only ever become text nodes or attribute values.

/** @typedef {Node | string | number | false | null | undefined} Leaf */
/** @typedef {Leaf | Children} Child */
/** @typedef {{length: number, [index: number]: Child, flat: unknown}} Children an array, which JSDoc cannot nest in itself */
/** @typedef {Record<string, string | number | boolean | undefined | ((event: Event) => unknown)>} Attributes */

const SVG_TAGS = new Set(['svg', 'path', 'rect', 'polyline', 'polygon', 'title']);
const HANDLERS = /** @type {const} */ (['onclick', 'onsubmit', 'oninput']);

/**
 * @param {string} selector a tag with classes, such as `p.muted`
 * @param {Attributes} [attributes] for `patch`, `data-key` identifies an element among its siblings,
 *   and `data-keep` leaves its content as it is
 * @param {Child[]} children
 * @returns {HTMLElement | SVGElement}
 */
export function h(selector, attributes = {}, ...children) {
  const [tag = 'div', ...classes] = selector.split('.');
  const element = SVG_TAGS.has(tag)
    ? document.createElementNS('http://www.w3.org/2000/svg', tag)
    : document.createElement(tag);
  element.classList.add(...classes.filter(Boolean));
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      Object.assign(element, { [name]: value });
    } else if (value !== undefined && value !== false) {
      element.setAttribute(name, String(value));
    }
  }
  for (const node of nodes(children)) {
    element.append(node);
  }
  return element;
}

/**
 * @param {Child} child
 * @returns {Node[]}
 */
function nodes(child) {
  if (Array.isArray(child)) {
    return child.flatMap(nodes);
  }
  if (child === false || child === null || child === undefined || child === '') {
    return [];
  }
  return [child instanceof Node ? child : document.createTextNode(String(child))];
}

/**
 * Gives an element new content but keeps the nodes that are still there, and so the focus, the
 * selection, the scroll positions and typed text.
 *
 * @param {Element} parent
 * @param {Child} content
 */
export function patch(parent, content) {
  /** @type {Map<string, ChildNode[]>} */
  const unused = new Map();
  for (const node of parent.childNodes) {
    const same = unused.get(identity(node)) ?? [];
    same.push(node);
    unused.set(identity(node), same);
  }
  const wanted = nodes(content).map((next) => {
    const old = unused.get(identity(next))?.shift();
    return old ? update(old, next) : next;
  });
  [...unused.values()].flat().forEach((node) => node.remove());
  /** @type {Node | null} */
  let at = parent.firstChild;
  for (const node of wanted) {
    if (node === at) {
      at = node.nextSibling;
    } else {
      parent.insertBefore(node, at);
    }
  }
}

/** @param {Node} node */
function identity(node) {
  return node instanceof Element ? `${node.tagName} ${node.classList[0]} ${node.getAttribute('data-key')}` : '';
}

/**
 * @param {Node} old
 * @param {Node} next
 */
function update(old, next) {
  if (old instanceof Element && next instanceof Element) {
    old.getAttributeNames().filter((name) => !next.hasAttribute(name)).forEach((name) => old.removeAttribute(name));
    for (const { name, value } of next.attributes) {
      if (old.getAttribute(name) !== value) {
        old.setAttribute(name, value);
      }
    }
    if (old instanceof HTMLElement && next instanceof HTMLElement) {
      HANDLERS.forEach((name) => Object.assign(old, { [name]: next[name] }));
    }
    if (!next.hasAttribute('data-keep')) {
      patch(old, [...next.childNodes]);
    }
  } else if (old.nodeValue !== next.nodeValue) {
    old.nodeValue = next.nodeValue;
  }
  return old;
}

/**
 * Keeps the browser from submitting a form, and returns a function that reads its fields.
 *
 * @param {Event} event
 */
export function submitted(event) {
  event.preventDefault();
  const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
  return (/** @type {string} */ name) => String(data.get(name) ?? '');
}
