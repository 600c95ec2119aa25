// A paged table of servers, with a filter for zone and state.

import { el, meter, pill, table } from '../../dom.js';
import { morphChildren } from '../../morph.js';
import { bytes, count, percent, span, SLOT_BYTES } from '../../format.js';
import { STATES, isOffline, page } from './members.js';

const FILTER_THRESHOLD = 8; // servers; a shorter list has no filter
const ID_CHARS = 8; // characters of an id that are shown
const JUST_NOW = 10; // seconds; a text that changed with each poll would shift the columns
const DEFAULT = 'default'; // zone and group
const ROLES = { full: 'all tasks', storage: 'storage only' };
const STATE_CLASSES = { active: '', dead: 'bad', left: 'faint' };

export class ServerTable {
  #pages = [''];
  #next = null;
  #zone = el('input', { type: 'search', spellcheck: 'false', autocomplete: 'off', placeholder: 'any', list: 'zones' });
  #zones = el('datalist', { id: 'zones' });
  #state = el('select', {}, el('option', { value: '' }, 'any'), ...STATES.map((state) => el('option', {}, state)));
  #filter;
  #rows = [];

  /** Calls `onChange` when the filter changes. */
  constructor(onChange) {
    const reload = () => {
      this.#pages = [''];
      onChange();
    };
    this.#zone.addEventListener('change', reload);
    this.#state.addEventListener('change', reload);
    this.#filter = el('form', {
      class: 'row',
      role: 'search',
      hidden: true,
      submit: (event) => event.preventDefault(),
    }, el('label', { class: 'labelled' }, 'Zone', this.#zone),
      el('label', { class: 'labelled' }, 'State', this.#state), this.#zones);
  }

  get filter() {
    return this.#filter;
  }

  async load() {
    const { servers, next } = await page({
      zone: this.#zone.value.trim(),
      state: this.#state.value,
      after: this.#pages.at(-1),
    });
    this.#rows = servers;
    this.#next = next;
    if (this.#rows.length >= FILTER_THRESHOLD) {
      this.#filter.hidden = false;
    }
  }

  turn(forward) {
    if (forward) {
      this.#pages.push(this.#next);
    } else {
      this.#pages.pop();
    }
  }

  get rows() {
    return this.#rows;
  }

  /** Whether the rows include all servers. */
  get isAll() {
    return this.#next === null && this.#pages.length === 1 && !this.#zone.value && !this.#state.value;
  }

  /**
   * Builds the table. `own` is the answer of `node`; `risk` counts the chunks whose only copy is on each server;
   * `directory` is the answer of that route.
   */
  draw(own, risk, directory) {
    const lost = new Map(risk.map(({ Id, Chunks }) => [Id, Chunks]));
    morphChildren(this.#zones,
      [...new Set(this.#rows.map((server) => server.Zone))].map((zone) => el('option', { value: zone })));
    const isAlone = this.isAll && this.#rows.length === 1;
    const isPaged = this.#next !== null || this.#pages.length > 1;
    return [
      table('Servers', [
        { title: 'Server', cell: (server) => nameCell(server, own.Id) },
        { title: 'Role', cell: (server) => role(server, directory) },
        partColumn(directory),
        {
          title: 'Zone',
          has: () => this.#rows.some(({ Zone, Group }) => Zone !== DEFAULT || Group !== DEFAULT),
          cell: ({ Zone, Group }) => [Zone, Group !== DEFAULT && el('p', { class: 'under' }, `group ${Group}`)],
        },
        { title: 'State', cell: (server) => [state(server.State), lastSeen(server, own.Id)] },
        { title: 'Storage used', cell: (server) => spaceUsed(server.Slots) },
        { title: 'Slots', kind: 'nowrap', cell: (server) => slots(server.Slots) },
        {
          title: 'Load',
          kind: 'number',
          cell: (server) => (isOffline(server) || server.Load === null ? '–' : percent(server.Load, 1)),
        },
        {
          title: 'Chunks only here',
          kind: 'number',
          has: (server) => !isAlone && lost.get(server.Id),
          cell: (server) => onlyCopies(lost.get(server.Id)),
        },
        {
          title: 'Version',
          has: () => this.#rows.some(({ Version }) => Version !== own.Version),
          cell: (server) => server.Version,
        },
        {
          title: 'Actions',
          spoken: true,
          has: (server) => isOffline(server) && server.Id !== own.Id,
          cell: (server) =>
            el('button', {
              class: 'button small',
              type: 'button',
              'data-do': 'forget',
              'data-id': server.Id,
              'aria-label': `Forget ${server.Url}`,
            }, 'Forget'),
        },
      ], this.#rows, 'No server matches the filter.', (server) => server.Id),
      el('p', { class: 'hint' }, 'Files are cut into pieces of up to 64 KiB, called chunks. A slot is the room for '
        + 'one chunk, or for several small ones. A server without free slots takes no more data.'),
      el('p', { class: 'hint' }, 'The directory is the database of folders, file names and accounts. One server, the '
        + 'primary, changes it. Each standby keeps a copy, and can take over.'),
      el('div', { class: 'row end', hidden: !isPaged },
        el('button', { class: 'button', type: 'button', 'data-do': 'page-back', disabled: this.#pages.length === 1 },
          'Previous servers'),
        el('button', { class: 'button', type: 'button', 'data-do': 'page-next', disabled: this.#next === null },
          'Next servers')),
    ];
  }
}

/** A badge for a state, highlighted if the state needs attention. */
export function state(name) {
  return el('span', { class: `pill ${STATE_CLASSES[name] ?? 'warm'}` }, name);
}

/** What a server does: its role, and below it whether it runs the jobs of the directory. */
export function role({ Id, Role }, directory) {
  return el('div', {}, ROLES[Role] ?? Role, Id === directory?.JobServer && el('p', { class: 'under' }, 'runs jobs'));
}

/** The column for the part of each server in the directory; hidden if no server has one. */
const partColumn = (directory) => ({
  title: 'Directory',
  has: () => Boolean(directory?.Server),
  cell: (server) => part(server, directory),
});

function part({ Id }, { Server, Servers: voters }) {
  const { Part, LagBytes, Leaving } = voters.find((voter) => voter.Id === Id)
    ?? { Part: Id === Server ? 'primary' : 'none' };
  const lag = LagBytes === 0 ? 'up to date' : `${bytes(LagBytes ?? 0)} behind`;
  const notes = { standby: LagBytes === null ? 'not connected' : lag, joining: 'getting its copy' };
  const note = Leaving ? 'leaving' : notes[Part];
  return el('div', {}, el(Part === 'primary' ? 'b' : 'span', { class: Part === 'none' && 'soft' }, Part),
    note && el('p', { class: 'under' }, note));
}

/** A URL without its scheme and trailing slash. */
export const host = (url) => url.replace(/^https?:\/\//, '').replace(/\/$/, '');

function nameCell(server, own) {
  const isWeb = /^https?:\/\//.test(server.Url); // untrusted: a peer sent it
  return [
    isWeb ? el('a', { href: server.Url, rel: 'noreferrer', class: 'nowrap' }, host(server.Url)) : server.Url,
    el('p', { class: 'under' }, el('span', { class: 'mono', title: server.Id }, server.Id.slice(0, ID_CHARS)),
      server.Id === own ? [' ', pill('this server')] : null,
      server.Preferred ? [' ', pill('preferred', 'faint')] : null),
  ];
}

export function spaceUsed({ Total, Used }) {
  const room = bytes(Total * SLOT_BYTES);
  if (Used === null) {
    return el('span', { class: 'soft' }, Total ? `unknown, of ${room}` : '–');
  }
  return meter(Used, Total, `${bytes(Used * SLOT_BYTES)} of ${room}`);
}

function slots({ Total, Used }) {
  return Used === null
    ? `${count(Total)} in all`
    : [`${count(Used)} used`, el('p', { class: 'under' }, `${count(Math.max(0, Total - Used))} free`)];
}

function lastSeen({ Id, LastSeen }, own) {
  return Id !== own && el('p', { class: 'under' }, LastSeen === null
    ? 'not seen yet'
    : `seen ${LastSeen < JUST_NOW ? 'just now' : `${span(LastSeen)} ago`}`);
}

function onlyCopies(chunks) {
  return el('span', { class: 'pill warm', title: 'Chunks with no other known copy' }, count(chunks));
}
