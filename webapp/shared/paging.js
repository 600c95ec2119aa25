// Lists that are too long for one request.

import { drive, send } from './http.js';

/**
 * Returns the entries of all pages of a route below /api/drive/. Parameters without a value are not sent.
 * @param {string} route
 * @param {Record<string, string | undefined>} [parameters]
 */
export async function allEntries(route, parameters = {}) {
  const url = new URL(drive(route));
  const entries = [];
  let after = null;
  do {
    url.search = new URLSearchParams(Object.entries({ ...parameters, after }).filter(([, value]) => value)).toString();
    const page = await send('GET', url.href);
    entries.push(...page.Entries);
    after = page.Next;
  } while (after !== null);
  return entries;
}

/**
 * Splits `items` into arrays of at most `size`.
 * @template T
 * @param {T[]} items
 * @param {number} size
 */
export const batches = (items, size) =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, index) => items.slice(index * size, (index + 1) * size));
