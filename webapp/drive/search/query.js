// The address of a search has its text and then its filters: #search/plan&type=pdf&changed=week

import { currentAddress } from '../address.js';

const PREFIX = '#search/';

/** Returns {text, ...filters}; null if the address is not a search. */
export function currentQuery() {
  const { hash } = currentAddress();
  return `${hash}/`.startsWith(PREFIX)
    ? Object.fromEntries(new URLSearchParams(`text=${hash.slice(PREFIX.length)}`))
    : null;
}

/** @param {Record<string, string>} query */
export function queryHash({ text, ...filters }) {
  return PREFIX + encodeURIComponent(text) + Object.entries(filters).filter(([, value]) => value)
    .map(([name, value]) => `&${name}=${encodeURIComponent(value)}`).join('');
}

export const hasFilters = ({ text, ...filters }) => Object.values(filters).some(Boolean);
