// What clients have stored without signing in, by address, and its removal.

import * as api from '../../api.js';
import { button } from '../../../shared/forms.js';
import { confirmByTyping } from '../../confirm.js';
import { lacksDirectory } from '../../directory.js';
import { card, el, table } from '../../dom.js';
import { bytes, count, plural } from '../../format.js';

const TITLE = 'Stored without signing in';

/** Returns the card. Without the directory it is left out, because the rest of the view still works. */
export async function strangersCard({ attempt, notify, reload }) {
  const found = await api.get('strangers').catch((error) => (lacksDirectory(error) ? null : Promise.reject(error)));
  if (!found) {
    return '';
  }
  const remove = async (stored, who, path) => {
    const isConfirmed = await confirmByTyping({
      title: `Remove all that ${who} stored?`,
      button: 'Remove',
      word: 'remove',
      text: `${plural(stored.Files, 'file')} and ${plural(stored.Chunks, 'chunk')} `
        + `(${bytes(stored.Bytes)}) are deleted on all servers. They do not go to the trash. `
        + 'Data that others have also stored stays.',
    });
    if (isConfirmed && await attempt(() => api.remove(path))) {
      await reload();
      notify(`All that ${who} stored is removed.`);
    }
  };
  return card(TITLE, el('p', { class: 'hint' }, limits(found)),
    table(TITLE, [
      { title: 'Address', kind: 'mono', cell: (row) => row.Client },
      { title: 'Files', kind: 'number', cell: (row) => count(row.Files) },
      { title: 'Chunks', kind: 'number', cell: (row) => count(row.Chunks) },
      { title: 'Space used', kind: 'number', cell: (row) => bytes(row.Used) },
      {
        title: 'Actions',
        spoken: true,
        cell: (row) =>
          el('button', {
            class: 'button small',
            type: 'button',
            'aria-label': `Remove all that ${row.Client} stored`,
            click: () => remove(row, row.Client, `strangers/${row.Client.split('/')[0]}`),
          }, 'Remove'),
      },
    ], found.Largest, 'Nothing is stored without signing in.'),
    found.Addresses > 1
      ? el('p', {}, button('Remove all', () => remove(found, `${count(found.Addresses)} addresses`, 'strangers')))
      : null);
}

function limits({ Used: used, Limit: limit, AddressLimit: ofAddress }) {
  if (ofAddress === null) {
    return `${bytes(used)} used. APIDRIVE_ANONYMOUS_SHARE has lifted the limits.`;
  }
  return `${bytes(used)}${limit === null ? '' : ` of ${bytes(limit)}`} used. One address may use ${bytes(ofAddress)}, `
    + 'unless you give it no limit below.';
}
