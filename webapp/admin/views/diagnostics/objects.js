// One object of the network, found by its root or a hash of its bytes. The address names it: #objects/{root or hash}

import { card, el, head } from '../../dom.js';
import { objectDetails } from './object-details.js';

export const objects = {
  title: 'Objects',
  async show(view, { attempt, notify, place, reload }) {
    const id = el('input', { type: 'search', required: true, spellcheck: 'false', autocomplete: 'off',
      value: decodeURIComponent(place) });
    const box = el('div', {});
    const search = (event) => {
      event.preventDefault();
      const address = `#objects/${encodeURIComponent(id.value.trim())}`;
      if (location.hash === address) {
        reload();
      } else {
        location.hash = address;
      }
    };
    const close = () => {
      history.replaceState(null, '', '#objects');
      id.value = '';
      box.replaceChildren();
    };
    view.replaceChildren(head('Objects', 'On all servers'), card('',
      el('form', { class: 'row', role: 'search', submit: search },
        el('label', {}, 'Root or hash', id), el('button', { type: 'submit' }, 'Find')),
      el('p', { class: 'hint' }, 'An object is the content of a file or of an upload. '
        + 'Find it by its root, SHA-1, SHA-256 or SHA-512. '
        + 'To find a file by its name, open ',
        el('a', { href: '#files' }, 'Files'), '.')), box);
    if (place) {
      box.replaceChildren(await objectDetails(place, { attempt, notify, close, isShown: () => box.isConnected }));
    }
  },
};
