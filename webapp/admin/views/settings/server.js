// The effective settings of this server by subject, and the source of each.

import { option } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { card, el, intro } from '../../dom.js';

const PREFIX = 'APIDRIVE_';
const ORIGINS = { option: 'option', environment: 'environment', file: 'properties file' };
/** A setting belongs to the first group that matches its key. */
const GROUPS = [
  ['Server', /^(CONFIG|DATA|HOST|PORT|ACCESS_LOG|URL|TRUSTED_PROXIES)$/],
  ['People and access', /^(PUBLIC_ACCESS|REGISTRATION|MASTER_KEY|SMTP|RATE)/],
  ['Network and copies', /^(ZONE|NETWORK|JOIN|ALLOW|GROUP|WEIGHT|PREFERRED|GOSSIP|HEAL|COPIES|ACK|PARTITIONS|REPAIR)/],
  ['Database', /^(JDBC|DIRECTORY|DATABASE|POOL|RESTORE)/],
  ['Protocols', /^(PROTOCOLS|PORT_PROTOCOLS|SOS|DTFC|HIFADHI)/],
  ['Storage and limits', /./],
];

export const server = {
  title: 'This server',
  async show(view) {
    const all = await api.get('settings');
    const search = el('input', { type: 'search', placeholder: 'Search settings', 'aria-label': 'Search settings' });
    const changedOnly = option('Changed only', { type: 'checkbox' });
    const box = el('div');
    const draw = () => {
      const text = search.value.trim().toLowerCase();
      const { checked } = changedOnly.control;
      const found = all.filter((row) => (!checked || isChanged(row))
        && `${row.Key} ${row.Value} ${row.Meaning}`.toLowerCase().includes(text));
      box.replaceChildren(found.length === 0 ? el('p', { class: 'empty' }, 'No setting matches.') : '',
        ...GROUPS.map(([title]) =>
          group(title, found.filter((row) => groupOf(row) === title), checked || text !== '')));
    };
    draw();
    view.replaceChildren(intro('This server reads these settings when it starts, so a change needs a restart.'),
      card('', el('div', { class: 'filter', role: 'search', input: draw }, search, changedOnly), box));
  },
};

const isChanged = (row) => row.Origin !== 'default';

const groupOf = (row) => GROUPS.find(([, keys]) => keys.test(row.Key.slice(PREFIX.length)))[0];

function group(title, rows, open) {
  const changed = rows.filter(isChanged).length;
  return rows.length === 0 ? '' : el('details', { class: 'settings', open },
    el('summary', {}, title, ' ', changed > 0 && el('span', { class: 'pill' }, `${changed} changed`)),
    el('dl', {}, rows.map((row) => el('div', {},
      el('dt', {}, el('code', {}, row.Key)),
      el('dd', {}, row.Value ? el('code', {}, row.Value) : el('span', { class: 'soft' }, 'not set'), ' ',
        isChanged(row) && el('span', { class: 'pill' }, ORIGINS[row.Origin])),
      el('dd', { class: 'hint' }, row.Meaning.split('`').map((part, i) => (i % 2 ? el('code', {}, part) : part)))))));
}
