// Lists that are too long for one request.

import { drive, send } from './http.js';

const LOG_ROWS = 50;
const MOST_LOG_REQUESTS = 10; // for one click; an answer may have no row, and only say where the search goes on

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
 * Returns the next rows of a log, and the `after` of the older ones, which is null at the end.
 * @param {(query: Record<string, string>) => Promise<{Entries: any[], Next: string | null}>} loadPage
 * @param {string | null} after
 */
export async function logRows(loadPage, after) {
  const rows = [];
  let next = after;
  for (let request = 0; request < MOST_LOG_REQUESTS && rows.length < LOG_ROWS && (next || request === 0); request++) {
    const page = await loadPage({ limit: String(LOG_ROWS), ...next && { after: next } });
    rows.push(...page.Entries);
    next = page.Next;
  }
  return { rows, next };
}

/**
 * Splits `items` into arrays of at most `size`.
 * @template T
 * @param {T[]} items
 * @param {number} size
 */
export const batches = (items, size) =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, index) => items.slice(index * size, (index + 1) * size));
