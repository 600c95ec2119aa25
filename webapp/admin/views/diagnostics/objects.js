// One object of the network, found by its root or a hash of its bytes, which ends the address of the page.

import { card, el, intro } from '../../dom.js';
import { objectDetails } from './object-details.js';

export const objects = {
  title: 'Objects',
  async show(view, { attempt, notify, place, reload }) {
    const id = el('input', {
      type: 'search',
      required: true,
      spellcheck: 'false',
      autocomplete: 'off',
      value: decodeURIComponent(place),
    });
    const box = el('div', {});
    const search = (event) => {
      event.preventDefault();
      const address = `#diagnostics/objects/${encodeURIComponent(id.value.trim())}`;
      if (location.hash === address) {
        reload();
      } else {
        location.hash = address;
      }
    };
    const close = () => {
      history.replaceState(null, '', '#diagnostics/objects');
      id.value = '';
      box.replaceChildren();
    };
    view.replaceChildren(intro('An object is the content of a file or of an upload, on any server.'),
      card('',
        el('form', { class: 'row', role: 'search', submit: search },
          el('label', { class: 'labelled' }, 'Root or hash', id),
          el('button', { class: 'button primary', type: 'submit' }, 'Find')),
        el('p', { class: 'hint' }, 'Find it by its root, SHA-1, SHA-256 or SHA-512. To find a file by its name, open ',
          el('a', { href: '#files' }, 'Files'), '.')), box);
    if (place) {
      box.replaceChildren(await objectDetails(place, { attempt, notify, close, isShown: () => box.isConnected }));
    }
  },
};
