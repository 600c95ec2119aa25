// The documentation: ?q=WORDS shows the results of a search, and the key / leads to the field, as on the Files page.

import { showResults } from './docs-search.js';

const field = /** @type {HTMLInputElement} */ (document.querySelector('input[type=search]'));
const query = new URLSearchParams(location.search).get('q')?.trim().slice(0, field.maxLength);

if (query) {
  field.value = query;
  showResults(document.querySelector('main'), query);
}

document.addEventListener('keydown', (event) => {
  if (event.key === '/' && event.target !== field && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    field.focus();
    field.select();
  }
});
