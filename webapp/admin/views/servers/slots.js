// The slots of this server, when their chunks expire, and the small files that take none.

import * as api from '../../api.js';
import { lacksDirectory } from '../../directory.js';
import { card, el, meter, svg, table } from '../../dom.js';
import { bytes, count, dayOf, percent, plural, SLOT_BYTES, span } from '../../format.js';

const CELLS = 400;
const CELLS_PER_ROW = 50;
const CELL = 10;
const DAY_MS = 86_400_000;

/** Returns the cards, as they are now: counting the chunks by day is too much work for each poll. */
export async function slotCards() {
  const [found, storage] = await Promise.all([api.get('slots'), api.get('storage').catch(ignoreMissingDirectory)]);
  const groups = byExpiry(found).filter(({ size }) => size > 0);
  return [
    card(`Slots of this server: ${count(found.Used)} of ${count(found.Total)} used, `
      + percent(found.Used, found.Total), picture(found, groups),
      el('ul', { class: 'key' },
        groups.map(({ kind, label, size }) => el('li', { class: kind }, el('i'), `${label}: ${count(size)}`)))),
    storage?.InlineBytes > 0 ? smallFiles(storage) : '',
    found.Calendar.length === 0 ? '' : calendar(found),
  ];
}

function ignoreMissingDirectory(error) {
  if (!lacksDirectory(error)) {
    throw error;
  }
}

const smallFiles = ({ InlineBytes, MaxInlineBytes }) =>
  card('Small files in the directory',
    el('p', { class: 'hint' }, 'Private files of up to 4 kB take no slots, but count as used space. '
      + 'Beyond this limit, new ones take slots like other files, which is slower.'),
    meter(InlineBytes, MaxInlineBytes, `${bytes(InlineBytes)} of ${bytes(MaxInlineBytes)}`));

/** The day (UTC) that is `days` after today. */
const dayIn = (days) => new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10);

/** Groups the slots by how soon their chunks expire. */
function byExpiry({ Calendar, Used, Free }) {
  const sum = (days) => Math.ceil(days.reduce((total, day) => total + day.Room, 0) / SLOT_BYTES);
  const within = (days) => sum(Calendar.filter(({ Day }) => Day <= dayIn(days)));
  return [
    { kind: 'soon', label: 'expiring by tomorrow', size: within(1) },
    { kind: 'week', label: 'within a week', size: within(7) - within(1) },
    { kind: 'later', label: 'expiring later', size: sum(Calendar) - within(7) },
    { kind: 'kept', label: 'until deleted', size: Used - sum(Calendar) },
    { kind: null, label: 'free', size: Free },
  ];
}

/** Draws the slots as 400 cells. Each group gets at least one cell. */
function picture({ Total, Used }, groups) {
  const kinds = groups.flatMap(({ kind, size }) =>
    Array(Math.max(1, Math.round(size / Math.max(Total, Used, size) * CELLS))).fill(kind)
  );
  return svg('svg', {
    class: 'slots',
    viewBox: `0 0 ${CELLS_PER_ROW * CELL} ${CELLS / CELLS_PER_ROW * CELL}`,
    'aria-hidden': 'true',
  }, Array.from({ length: CELLS }, (_, i) => svg('rect', {
    class: kinds[i],
    x: i % CELLS_PER_ROW * CELL + 1,
    y: Math.floor(i / CELLS_PER_ROW) * CELL + 1,
    width: CELL - 2,
    height: CELL - 2,
    rx: 2,
  })));
}

/** A bar for each day on which chunks expire. */
function calendar({ Calendar, LifetimeSeconds }) {
  const max = Math.max(...Calendar.map((day) => day.Chunks));
  const names = { [dayIn(0)]: 'Today', [dayIn(1)]: 'Tomorrow' };
  return card('When chunks expire',
    el('p', { class: 'hint' }, 'Chunks of files stay until the files are deleted. These were stored one by one; '
      + `each retrieval keeps a chunk for another ${span(LifetimeSeconds)}.`),
    table('Chunks by the day on which they expire', [
      { title: 'Day (UTC)', kind: 'nowrap', cell: ({ Day }) => names[Day] ?? dayOf(Day) },
      { title: 'Chunks', kind: 'name', cell: ({ Chunks }) => meter(Chunks, max, plural(Chunks, 'chunk')) },
      { title: 'Size', kind: 'number', cell: (day) => bytes(day.Bytes) },
    ], Calendar));
}
