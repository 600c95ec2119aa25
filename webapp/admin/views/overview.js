// The overview: this server, its slot usage, and when its chunks expire.

import * as api from '../api.js';
import { card, el, facts, figure, head, svg } from '../dom.js';
import { morphChildren } from '../morph.js';
import { poll } from '../poll.js';
import { ago, at, bytes, count, dayOf, percent } from '../format.js';
import { copiesCard, copiesUnknown } from './network/copies.js';
import { countServers, fetchServers } from './network/members.js';
import { state } from './network/servers.js';

const CELLS = 400;
const CELLS_PER_ROW = 50;
const CELL = 10;
const POLL_MS = 2_000; // ms
const DAYS = 30;
const DAY_MS = 86_400_000;

export const overview = {
  title: 'Overview',
  async show(view, { attempt }) {
    const [node, slots, servers, here, repair] = await Promise.all([api.get('node'), api.get('slots'), fetchServers(),
      api.get('network'),
      api.get('network/repair')]);
    const copies = el('div', {}, copiesCard(repair.Copies, here.Members));
    const days = upcoming(slots);
    const files = el('div', { hidden: true });
    view.replaceChildren(
      head('Overview', `Version ${node.Version}, started ${ago(node.StartedAt)}`),
      copies,
      el('div', { class: 'grid figures' },
        figure('Slots used', count(slots.Used), `of ${count(slots.Total)}, ${percent(slots.Used, slots.Total)}`),
        figure('Free', count(slots.Free), `room for ${bytes(slots.Free * 65_536)}`),
        files,
        figure('Expiring tomorrow', count(days.list[1].Chunks),
          `${bytes(days.list[1].Bytes)}, unless they are retrieved`)),
      card('Slots', picture(slots, days), legend(slots, days)),
      card('When chunks expire', el('p', { class: 'hint' },
        `Chunks that were stored one by one, by the day (UTC) on which they are deleted. `
        + `Each retrieval keeps a chunk for another ${lifetime(slots.LifetimeSeconds)}. `
        + `Chunks of files stay until the files are deleted.`),
      calendar(days)),
      card('This server', facts([['Address', node.Url], ['State', state(node.State)], ['Zone', node.Zone],
        ['Network', network(countServers(servers, here))],
        ['Id', el('span', { class: 'mono' }, node.Id)], ['Started', at(node.StartedAt)], ['Java', node.Java],
        ['System', node.System]])));
    attempt(() => countFiles(files));
    return poll(async () => {
      const [members, now] = await Promise.all([api.get('network'), api.get('network/repair')]);
      morphChildren(copies, [copiesCard(now.Copies, members.Members)]);
    }, POLL_MS, (error) => {
      if (error?.status === 401) {
        attempt(() => Promise.reject(error));
      } else if (error) {
        morphChildren(copies, [copiesUnknown(error)]);
      }
    });
  },
};

/** Replaces the element with the number of files once they are counted. */
async function countFiles(element) {
  const spaces = await api.get('spaces');
  const total = (member) => spaces.reduce((all, space) => all + space[member], 0);
  element.replaceWith(figure('Files', count(total('Files')),
    [bytes(total('Bytes')), ' (', el('a', { href: '#files' }, 'show'), ')']));
}

function network({ all, total, offline }) {
  return [`${total} ${all === 1 ? 'server' : 'servers'}, ${offline} (`, el('a', { href: '#network' }, 'show'), ')'];
}

/** Counts the chunks that expire on each of the next 30 days, and in longer periods. `kept` chunks never expire. */
function upcoming({ Calendar: calendar, Used: used }) {
  const known = new Map(calendar.map((day) => [day.Day, day]));
  const today = new Date().toISOString().slice(0, 10);
  const list = Array.from({ length: DAYS + 1 }, (_, i) => {
    const day = new Date(Date.parse(today) + i * DAY_MS).toISOString().slice(0, 10);
    return known.get(day) ?? { Day: day, Chunks: 0, Bytes: 0 };
  });
  const sum = (days, member) => days.reduce((total, day) => total + day[member], 0);
  const tomorrow = list[1].Day;
  const week = list[7].Day;
  return {
    list,
    kept: Math.max(0, used - sum(calendar, 'Chunks')),
    soon: sum(calendar.filter((day) => day.Day <= tomorrow), 'Chunks'),
    week: sum(calendar.filter((day) => day.Day > tomorrow && day.Day <= week), 'Chunks'),
    later: sum(calendar.filter((day) => day.Day > week), 'Chunks'),
    beyond: calendar.filter((day) => day.Day > list[DAYS].Day),
  };
}

/** Draws the slots as 400 cells. A category that is not empty gets at least one cell. */
function picture(slots, days) {
  const cells = (chunks) => (chunks === 0 || slots.Total === 0 ? 0
    : Math.max(1, Math.round(chunks / Math.max(slots.Total, slots.Used) * CELLS)));
  const kinds = [['soon', cells(days.soon)], ['week', cells(days.week)], ['later', cells(days.later)],
    ['kept', cells(days.kept)]]
    .flatMap(([kind, number]) => Array(number).fill(kind));
  return svg('svg', {
    class: 'slots', viewBox: `0 0 ${CELLS_PER_ROW * CELL} ${CELLS / CELLS_PER_ROW * CELL}`, role: 'img',
    'aria-label': `${slots.Used} of ${slots.Total} slots used, ${days.soon} of them expire by tomorrow`,
  }, ...Array.from({ length: CELLS }, (_, i) => svg('rect', {
    class: kinds[i] ?? null, x: i % CELLS_PER_ROW * CELL + 1, y: Math.floor(i / CELLS_PER_ROW) * CELL + 1,
    width: CELL - 2, height: CELL - 2, rx: 2,
  })));
}

function legend(slots, days) {
  const item = (kind, text) => el('li', { class: kind }, el('i', {}), text);
  return el('ul', { class: 'key' }, item('soon', `expiring by tomorrow: ${count(days.soon)}`),
    item('week', `within a week: ${count(days.week)}`), item('later', `later: ${count(days.later)}`),
    item('kept', `until deleted: ${count(days.kept)}`),
    item('', `free: ${count(slots.Free)}`));
}

function calendar(days) {
  const max = Math.max(1, ...days.list.map((day) => day.Chunks));
  const classOf = (day) => (day.Chunks ? null : 'none');
  const items = days.list.map((day, i) => el('li', { class: i === 1 ? 'tomorrow' : classOf(day) },
    ['Today', 'Tomorrow'][i] ?? dayOf(day.Day), el('b', {}, count(day.Chunks)), day.Chunks ? bytes(day.Bytes) : '–',
    svg('svg', { viewBox: '0 0 100 5', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
      svg('rect', { x: 0, y: 0, height: 5, width: day.Chunks / max * 100 }))));
  const beyond = days.beyond.reduce((total, day) => total + day.Chunks, 0);
  return el('div', {}, el('ul', { class: 'calendar' }, ...items),
    beyond ? el('p', { class: 'hint' }, `${count(beyond)} expire later.`) : null);
}

function lifetime(seconds) {
  if (seconds >= DAY_MS / 1000) {
    return `${count(seconds / 86_400)} days`;
  }
  return seconds >= 3600 ? `${count(seconds / 3600)} hours` : `${count(seconds / 60)} minutes`;
}
