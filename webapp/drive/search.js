// The search field. Its results replace the list while the user types; a whole search is one step in the history.

import { icon } from '../shared/icons.js';
import { currentAddress } from './address.js';
import { focusList } from './list.js';

const TYPING_PAUSE = 200; // ms
const field = document.getElementById('search');
let timer = null;
let hashBefore = '#';

export const focusSearch = () => field.focus();

/** Makes the field agree with the address, unless the user has typed more since. */
export function showSearchText({ names: [name, ...rest] }) {
  const text = name === 'search' ? rest.join('/') : '';
  if (timer === null && text !== field.value.trim()) {
    field.value = text;
  }
}

function search() {
  clearTimeout(timer);
  timer = null;
  const { hash, names } = currentAddress();
  const text = field.value.trim();
  const results = `#search/${encodeURIComponent(text)}`;
  if (names[0] === 'search') {
    location.replace(text ? results : hashBefore);
  } else if (text) {
    hashBefore = hash;
    location.assign(results);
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
