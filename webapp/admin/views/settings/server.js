// The effective settings of this server by subject, and the source of each.

import { option } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { card, el, intro, pill } from '../../dom.js';

const ORIGINS = { option: 'option', environment: 'environment', file: 'properties file' };

export const server = {
  title: 'This server',
  help: 'docs/reference/settings.html',
  async show(view) {
    const all = await api.get('settings');
    const search = el('input', {
      class: 'input',
      type: 'search',
      placeholder: 'Search settings',
      'aria-label': 'Search settings',
    });
    const changedOnly = option('Changed only', { type: 'checkbox' });
    const box = el('div');
    const draw = () => {
      const text = search.value.trim().toLowerCase();
      const { checked } = changedOnly.control;
      const found = all.filter((row) =>
        (!checked || isChanged(row))
        && `${row.Key} ${row.Value} ${row.Meaning}`.toLowerCase().includes(text)
      );
      box.replaceChildren(found.length === 0 ? el('p', { class: 'empty' }, 'No setting matches.') : '',
        ...[...new Set(found.map((row) => row.Group))].map((title, index) =>
          group(title, found.filter((row) => row.Group === title), index === 0 || checked || text !== '')
        ));
    };
    draw();
    view.replaceChildren(intro('Change these settings in the options, the environment or the file '
      + 'apidrive.properties of this server, and restart it.'),
      card('', el('div', { class: 'filter', role: 'search', input: draw }, search, changedOnly), box));
  },
};

const isChanged = (row) => row.Origin !== 'default';

function group(title, rows, open) {
  const changed = rows.filter(isChanged).length;
  return el('details', { class: 'settings', open },
    el('summary', {}, title, ' ', changed > 0 && pill(`${changed} changed`)),
    el('dl', {},
      rows.map((row) =>
        el('div', {}, el('dt', {}, el('code', {}, row.Key)),
          el('dd', {}, row.Value ? el('code', {}, row.Value) : el('span', { class: 'soft' }, 'not set'), ' ',
            isChanged(row) && pill(ORIGINS[row.Origin])),
          el('dd', { class: 'hint' }, row.Meaning.split('`').map((part, i) => (i % 2 ? el('code', {}, part) : part))))
      )));
}
