// Builds elements from text and attributes. Input is never parsed as markup.

/** @typedef {Node | string | number | false | null | undefined} Child The last three show nothing. */

/** @typedef {Child | Child[]} Content */

/**
 * The listeners of an element by the names of their events, and its attributes.
 * @template {Element} [E=HTMLElement]
 * @typedef {{[Name in keyof HTMLElementEventMap]?: Listener<HTMLElementEventMap[Name], E>}
 *   & Record<string, string | number | boolean | null | undefined | Function>} Attributes
 */

/**
 * A listener on an element of type E. The target of an event may be any element inside it.
 * @template {Event} T
 * @template {Element} E
 * @typedef {(event: T & {currentTarget: E, target: E extends Leaf ? E : HTMLElement}) => unknown} Listener
 */

/** @typedef {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement | HTMLImageElement} Leaf */

/**
 * Creates an element. A function attribute becomes a listener, true an empty attribute; null and false are omitted.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Attributes<HTMLElementTagNameMap[Tag]>} [attributes]
 * @param {...Content} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function el(tag, attributes = {}, ...children) {
  return fill(document.createElement(tag), attributes, children);
}

/**
 * Creates an SVG element; the arguments are those of `el`.
 * @template {keyof SVGElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Attributes<SVGElementTagNameMap[Tag]>} [attributes]
 * @param {...Content} children
 * @returns {SVGElementTagNameMap[Tag]}
 */
export function svg(tag, attributes = {}, ...children) {
  return fill(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);
}

/**
 * Replaces the children, and returns true, unless they would look the same. Elements that stay keep the focus.
 * @param {Element} element
 * @param {...Content} children
 */
export function replaceIfChanged(element, ...children) {
  const next = el('div', {}, ...children);
  const isChanged = next.innerHTML !== element.innerHTML;
  if (isChanged) {
    element.replaceChildren(...next.childNodes);
  }
  return isChanged;
}

/**
 * Like `querySelector`, for a selector that matches only HTML elements.
 * @param {ParentNode} parent
 * @param {string} selector
 * @returns {HTMLElement | null}
 */
export const find = (parent, selector) => parent.querySelector(selector);

/**
 * The element at which an event of the mouse or the keyboard began.
 * @param {Event} event
 */
export const targetOf = (event) => /** @type {HTMLElement} */ (event.target);

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      element.addEventListener(name, value);
    } else if (value === true) {
      element.setAttribute(name, '');
    } else if (value !== null && value !== false && value !== undefined) {
      element.setAttribute(name, value);
    }
  }
  element.append(...children.flat().filter((child) => child !== null && child !== undefined && child !== false));
  return element;
}
