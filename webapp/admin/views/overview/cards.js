// The cards of the overview. Each shows the first rows of another view, and links to it.

import { displayName } from '../../../shared/display-names.js';
import { button } from '../../../shared/forms.js';
import { el, meter, nameCell, table } from '../../dom.js';
import { bytes, date, plural } from '../../format.js';
import { actionOf, actorOf } from '../activity/files.js';
import { addServer } from '../servers/dialogs.js';
import { host, role, spaceUsed, state } from '../servers/table.js';

const MAX_SERVERS = 8;
const MAX_SPACES = 5;
const REST = 'Everything else is versions, trash, recently deleted files, uploads outside folders, and overhead.';

export function serversCard(servers, directory, { attempt }) {
  const sorted = servers.toSorted((one, other) => one.Url.localeCompare(other.Url));
  return summary('Servers', button('Add a server', () => attempt(addServer)),
    table('Servers', [
      {
        title: 'Name',
        cell: ({ Url, Zone }) =>
          el('div', { class: 'named' },
            el('div', {}, el('a', { href: '#servers' }, host(Url)), ' ',
              Zone !== 'default' && el('span', { class: 'soft' }, Zone))),
      },
      { title: 'Role', has: () => servers.length > 1, cell: (server) => role(server, directory) },
      { title: 'State', cell: (server) => state(server.State) },
      { title: 'Storage used', kind: 'half', cell: (server) => spaceUsed(server.Slots) },
    ], sorted.slice(0, MAX_SERVERS), '', (server) => server.Id),
    servers.length > MAX_SERVERS && el('p', {}, el('a', { href: '#servers' }, 'All servers')));
}

/** The largest spaces and the rest, which add up to the used storage of the first line. All bars have that scale. */
export function spacesCard(spaces, storage) {
  const used = spaces.map((space) => ({ ...space, size: space.Used ?? space.Bytes })).filter(({ size }) => size > 0)
    .sort((one, other) => other.size - one.size);
  const total = Math.max(sizeOf(used), storage?.UsedBytes ?? 0);
  const others = used.slice(MAX_SPACES);
  const rest = [
    { label: plural(others.length, 'other person or group', 'other people and groups'), size: sizeOf(others) },
    { label: 'Everything else', size: total - sizeOf(used) },
  ].filter(({ size }) => size > 0);
  return used.length > 0
    && summary('Who uses the storage', el('a', { href: '#files' }, 'All files'),
      table('Largest users of storage', [{
        title: 'Name',
        cell: ({ Name, DisplayName, label }) =>
          nameCell(null, label ?? el('a', { href: `#files/${encodeURIComponent(Name)}/` }, DisplayName)),
      }, {
        title: 'Size',
        kind: 'half',
        cell: ({ size, Quota = null }) =>
          meter(size, total, bytes(size) + (Quota === null ? '' : ` of ${bytes(Quota)}`)),
      }], [...used.slice(0, MAX_SPACES), ...rest], '', ({ Name, label }) => Name ?? label),
      total > sizeOf(used) && el('p', { class: 'hint' }, REST));
}

const sizeOf = (spaces) => spaces.reduce((all, { size }) => all + size, 0);

/** The latest changes of files. */
export function activityCard(changes) {
  return changes.length > 0
    && summary('Latest activity', el('a', { href: '#activity' }, 'All activity'),
      table('Latest changes', [
        {
          title: 'File or folder',
          kind: 'name',
          cell: (change) =>
            nameCell(null,
              el('span', { class: 'clipped' }, change.Path.split('/').findLast(Boolean) ?? displayName(change.Space)),
              `${actorOf(change)}: ${actionOf(change).toLowerCase()}`),
        },
        { title: 'When', kind: 'number', cell: ({ At }) => date(At) },
      ], changes));
}

const summary = (title, action, ...children) =>
  el('section', { class: 'card', 'data-key': title }, el('div', { class: 'head' }, el('h2', {}, title), action),
    ...children);
