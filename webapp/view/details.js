// The details of a file: type, size, id and checksums.

import { el } from '../shared/dom.js';
import { count } from '../shared/format.js';
import { typeName } from '../shared/preview/kinds.js';

/** The children of a dl. */
export function details({ name, type, size, id, sha256, sha512 }) {
  return [
    ['Type', typeName({ Name: name ?? '', MediaType: type })],
    ['Size', size === null ? null : `${count(size)} bytes`],
    ['ID', id],
    ['SHA-256', sha256],
    ['SHA-512', sha512],
  ]
    .filter(([, value]) => value)
    .flatMap(([term, value]) => [el('dt', {}, term), el('dd', {}, value)]);
}
