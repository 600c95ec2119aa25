// The cards of the overview. Each shows the first rows of another view, and links to it.

import { el, meter, svg, table } from '../../dom.js';
import { bytes, plural } from '../../format.js';
import { addServer } from '../servers/dialogs.js';
import { host, partColumn, role, spaceUsed, state } from '../servers/table.js';

const MAX_SERVERS = 8;
const MAX_SPACES = 5;
const SAMPLES = 720; // in an hour
const SAMPLE_SECONDS = 5;
const HEIGHT = 36; // of a small chart

export function serversCard(servers, directory) {
  const sorted = servers.toSorted((one, other) => one.Url.localeCompare(other.Url));
  return summary('Servers', el('button', { class: 'button', type: 'button', click: addServer }, 'Add a server'),
    table('Servers', [
      { title: 'Name', cell: ({ Url, Zone }) => el('div', { class: 'named' }, el('div', {},
        el('a', { href: '#servers' }, host(Url)), ' ', Zone !== 'default' && el('span', { class: 'soft' }, Zone))) },
      { title: 'Role', has: () => servers.length > 1, cell: (server) => role(server, directory) },
      ...(servers.length > 1 ? [partColumn(directory)] : []),
      { title: 'State', cell: (server) => state(server.State) },
      { title: 'Space used', kind: 'half', cell: (server) => spaceUsed(server.Slots) },
    ], sorted.slice(0, MAX_SERVERS), '', (server) => server.Id),
    servers.length > MAX_SERVERS && el('p', {}, el('a', { href: '#servers' }, 'All servers')));
}

export function spacesCard(spaces) {
  const used = spaces.filter((space) => space.Bytes > 0).sort((one, other) => other.Bytes - one.Bytes);
  const total = used.reduce((all, space) => all + space.Bytes, 0);
  return used.length > 0 && summary('Who uses the space', el('a', { href: '#files' }, 'All files'),
    table('Largest spaces', [
      { title: 'Name', cell: ({ Name }) => el('div', { class: 'named' },
        el('div', {}, el('a', { href: `#files/${encodeURIComponent(Name)}/` }, Name))) },
      { title: 'Size of files', kind: 'half', cell: ({ Bytes, Used, Quota }) =>
        meter(Used ?? Bytes, Quota ?? total, bytes(Used ?? Bytes) + (Quota === null ? '' : ` of ${bytes(Quota)}`)) },
    ], used.slice(0, MAX_SPACES), '', (space) => space.Name));
}

export function requestsCard(samples) {
  const charts = [['Stored', 'Stores'], ['Read', 'Retrieves']]
    .map(([label, member]) => spark(label, samples.slice(-SAMPLES).map((sample) => sample[member]))).filter(Boolean);
  return charts.length > 0 && summary('Last hour', el('a', { href: '#diagnostics/requests' }, 'All charts'), charts);
}

/** A small chart of recent chunks per second, with the total number of chunks; false if the total is 0. */
function spark(label, rates) {
  const sum = Math.round(SAMPLE_SECONDS * rates.reduce((all, rate) => all + rate, 0));
  const max = Math.max(...rates);
  const start = SAMPLES - rates.length;
  const points = rates.map((rate, i) => `L${start + i + 1} ${(HEIGHT * (1 - rate / max)).toFixed(1)}`).join('');
  return sum > 0 && el('div', { class: 'spark' }, el('p', {}, label, el('b', {}, plural(sum, 'chunk', 'chunks'))),
    svg('svg', { viewBox: `0 0 ${SAMPLES} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': 'true' },
      svg('path', { d: `M0 ${HEIGHT}H${start}${points}V${HEIGHT}` })));
}

const summary = (title, action, ...children) => el('section', { class: 'card', 'data-key': title },
  el('div', { class: 'head' }, el('h2', {}, title), action), ...children);
