// The uploads that this browser finished, newest first, so that their links are not lost when the page is closed.

import { isId } from '../shared/object.js';

const KEY = 'uploads';
const MAX_ENTRIES = 200;

/**
 * Returns {id, name, size, at, endsAt} for each upload: `size` in bytes, `at` the time when it was chosen, in ms, and
 * `endsAt` the time of its deletion, or null.
 */
export function finished() {
  try {
    const entries = JSON.parse(localStorage.getItem(KEY));
    return Array.isArray(entries) ? entries.filter(isEntry) : [];
  } catch {
    return []; // the browser has no storage for this page, or something else wrote there
  }
}

/** Adds an upload, replacing an earlier one with the same name and bytes. */
export function add(entry) {
  const others = finished().filter((other) => !isSame(entry, other));
  write([entry, ...others].sort((one, other) => other.at - one.at));
}

export function forget(entry) {
  write(finished().filter((other) => !isSame(entry, other)));
}

/** Whether two entries are for the same bytes with the same name. */
export function isSame(one, other) {
  return one.id === other.id && one.name === other.name;
}

function write(entries) {
  try {
    localStorage.setItem(KEY, JSON.stringify(entries.slice(0, MAX_ENTRIES)));
  } catch {
    // without storage the list lasts until the page is closed
  }
}

function isEntry(entry) {
  return isId(String(entry?.id)) && typeof entry.name === 'string' && Number.isFinite(entry.size)
    && Number.isFinite(entry.at) && Number.isFinite(entry.endsAt ?? 0);
}
