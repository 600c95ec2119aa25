// What is known of a file besides its name: for those who compare checksums.

import { count } from '../page/words.js';

/** The children of a dl. */
export function details({ type, size, id, sha256, sha512 }) {
  return [['Type', type], ['Size', size === null ? null : `${count(size)} bytes`], ['ID', id],
    ['SHA-256', sha256], ['SHA-512', sha512]]
    .filter(([, value]) => value)
    .flatMap(([term, value]) => [element('dt', term), element('dd', value)]);
}

function element(tag, text) {
  const made = document.createElement(tag);
  made.textContent = text;
  return made;
}
