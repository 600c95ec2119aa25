// The details of a file: type, size, id and checksums.

import { el } from '../shared/dom.js';
import { t } from '../shared/language.js';
import { typeName } from '../shared/preview/kinds.js';

/** The children of a dl. */
export function details({ name, type, size, id, sha256, sha512 }) {
  return [
    [t('Type'), typeName({ Name: name ?? '', MediaType: type })],
    [t('Size'), size === null ? null : t('{size, plural, one {# byte} other {# bytes}}', { size })],
    [t('ID'), id],
    ['SHA-256', sha256],
    ['SHA-512', sha512],
  ]
    .filter(([, value]) => value)
    .flatMap(([term, value]) => [el('dt', {}, term), el('dd', {}, value)]);
}
