// Updates the DOM in place, which preserves focus, scroll position and unchanged elements.

/** Updates `shown` to match `fresh`, and consumes `fresh`. Elements are matched by data-key, at any position. */
export function morph(shown, fresh) {
  for (const { name } of [...shown.attributes]) {
    if (!fresh.hasAttribute(name) && name !== 'open') { // the reader opens and closes details
      shown.removeAttribute(name);
    }
  }
  for (const { name, value } of fresh.attributes) {
    if (shown.getAttribute(name) !== value) {
      shown.setAttribute(name, value);
    }
  }
  morphChildren(shown, [...fresh.childNodes]);
}

/** Updates only the children of `shown`. `children` are elements or strings; nulls are ignored. */
export function morphChildren(shown, children) {
  const fresh = children.filter((child) => child !== null)
    .map((child) => (child instanceof Node ? child : new Text(child)));
  const known = new Map([...shown.children].map((child) => [key(child), child]));
  const wanted = new Set(fresh.map(key));
  let at = shown.firstChild;
  const drop = () => {
    const dropped = at;
    at = at.nextSibling;
    dropped.remove();
  };
  for (const node of fresh) {
    while (at && key(at) && !wanted.has(key(at))) {
      drop(); // avoids moving its siblings: a moved element loses the focus
    }
    const unkeyed = at && isAlike(at, node) ? at : null;
    const same = key(node) ? known.get(key(node)) : unkeyed;
    if (same && same === at) {
      at = at.nextSibling;
    } else {
      shown.insertBefore(same ?? node, at);
    }
    if (same) {
      update(same, node);
    }
  }
  while (at) {
    drop();
  }
}

function update(shown, fresh) {
  if (shown.nodeType === Node.ELEMENT_NODE) {
    morph(shown, fresh);
  } else if (shown.data !== fresh.data) {
    shown.data = fresh.data;
  }
}

const key = (node) => node.dataset?.key;

const isAlike = (one, other) => one.nodeName === other.nodeName && !key(one);
