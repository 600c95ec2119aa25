// The words around a match in the contents of a file.

import { el } from '../../shared/dom.js';

const MAX_LEAD = 24; // characters before the first match, so that a phone's line still shows the match

/** `pieces` is the Passage of a search result. */
export function passage(pieces) {
  const firstMatch = Math.max(0, pieces.findIndex(({ IsMatch }) => IsMatch));
  return el('span', { class: 'passage', dir: 'auto' },
    lastWords(pieces.slice(0, firstMatch).map(({ Text }) => Text).join('')),
    pieces.slice(firstMatch).map(({ Text, IsMatch }) => (IsMatch ? el('mark', {}, Text) : Text)));
}

function lastWords(text) {
  const characters = [...text];
  return characters.length > MAX_LEAD ? `…${characters.slice(-MAX_LEAD).join('').replace(/^\S*\s/, ' ')}` : text;
}
