// Builds elements from text and attributes. Input is never parsed as markup.

/**
 * Creates an element. A function attribute becomes a listener, true an empty attribute; null and false are omitted.
 */
export function el(tag, attributes = {}, ...children) {
  return fill(document.createElement(tag), attributes, children);
}

/** Creates an SVG element; the arguments are those of `el`. */
export function svg(tag, attributes = {}, ...children) {
  return fill(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);
}

/** Replaces the children, and returns true, unless they would look the same. Elements that stay keep the focus. */
export function replaceIfChanged(element, ...children) {
  const next = el('div', {}, ...children);
  const isChanged = next.innerHTML !== element.innerHTML;
  if (isChanged) {
    element.replaceChildren(...next.childNodes);
  }
  return isChanged;
}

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
