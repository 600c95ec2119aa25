// The words around a match in the contents of a file.

import { el } from '../../shared/dom.js';

const MAX_LEAD = 24; // characters before the first match, so that a phone's line still shows the match

/** `pieces` is the Passage of a search result. */
export function passage(pieces) {
  const hasMatch = pieces.some(({ IsMatch }) => IsMatch);
  return el('span', { class: 'passage', dir: 'auto' }, pieces.map(({ Text, IsMatch }, index) => {
    if (IsMatch) {
      return el('mark', {}, Text);
    }
    return index === 0 && hasMatch ? lastWords(Text) : Text;
  }));
}

function lastWords(text) {
  const characters = [...text];
  return characters.length > MAX_LEAD ? `…${characters.slice(-MAX_LEAD).join('').replace(/^\S*\s/, ' ')}` : text;
}
