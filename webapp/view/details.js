// The details of a file: type, size, id and checksums.

import { el } from '../shared/dom.js';
import { count } from '../shared/format.js';

/** The children of a dl. */
export function details({ type, size, id, sha256, sha512 }) {
  return [
    ['Type', type],
    ['Size', size === null ? null : `${count(size)} bytes`],
    ['ID', id],
    ['SHA-256', sha256],
    ['SHA-512', sha512],
  ]
    .filter(([, value]) => value)
    .flatMap(([term, value]) => [el('dt', {}, term), el('dd', {}, value)]);
}
