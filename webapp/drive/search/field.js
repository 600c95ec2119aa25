// The search field. Its results replace the list while the user types; a whole search is one step in the history.

import { icon } from '../../shared/icons.js';
import { currentAddress } from '../address.js';
import { focusList } from '../list.js';
import { currentQuery, hasFilters, queryHash } from './query.js';

const TYPING_PAUSE = 200; // ms
const field = /** @type {HTMLInputElement} */ (document.getElementById('search'));
let timer = null;
let hashBefore = '#';

export const focusSearch = () => field.focus();

/** Makes the field agree with the address, unless the user has typed more since. */
export function showSearchText() {
  const text = currentQuery()?.text ?? '';
  if (timer === null && text !== field.value.trim()) {
    field.value = text;
  }
}

function search() {
  clearTimeout(timer);
  timer = null;
  const query = { ...currentQuery(), text: field.value.trim() };
  if (currentQuery()) {
    location.replace(query.text || hasFilters(query) ? queryHash(query) : hashBefore);
  } else if (query.text) {
    hashBefore = currentAddress().hash;
    location.assign(queryHash(query));
  }
}

field.before(icon('search'));
field.addEventListener('input', () => {
  clearTimeout(timer);
  timer = setTimeout(search, TYPING_PAUSE);
});
field.addEventListener('keydown', (event) => {
  if (event.key === 'ArrowDown') {
    event.preventDefault();
    focusList();
  }
});
field.form.addEventListener('submit', (event) => {
  event.preventDefault();
  search();
});
