// The partitions as a grid. The fill level of a cell shows its complete copies. The cell that is selected with the
// pointer or the arrow keys is also described in text; for screen readers the grid is a slider.

import { el, svg, table } from '../../dom.js';
import { morphChildren } from '../../morph.js';
import { count, plural } from '../../format.js';
import { host } from '../servers/table.js';

const WIDE = 64; // cells per row
const NARROW = 32;
const NARROW_BELOW = 560; // pixels
const CELL = 10;
const SIDE = CELL - 2;
const KEYS = {
  ArrowLeft: -1,
  ArrowRight: 1,
  ArrowUp: 'row up',
  ArrowDown: 'row down',
  Home: -Infinity,
  End: Infinity,
};

export class Partitions {
  #cells = [];
  #drawn = [];
  #columns = 0;
  #chosen = 0;
  #shown = 0;
  #copies = 0;
  #servers = new Map();
  #own;
  #cursor = svg('rect', { class: 'cursor', width: CELL, height: CELL, rx: 2 });
  #picture = svg('svg', { class: 'parts', 'aria-hidden': 'true' });
  #slider = el('div', { class: 'field', role: 'slider', tabindex: 0, 'aria-label': 'Partition', 'aria-valuemin': 1 },
    this.#picture);
  #description = el('div', { class: 'part' });
  #legend = el('ul', { class: 'key' });
  #table = el('div', {});

  /** `own` is this server's id. */
  constructor(own) {
    this.#own = own;
    this.#slider.addEventListener('keydown', (event) => this.#onKey(event));
    this.#slider.addEventListener('pointermove', (event) => this.#highlight(this.#cellAt(event)));
    this.#slider.addEventListener('pointerleave', () => this.#highlight(this.#chosen));
    this.#slider.addEventListener('click', (event) => {
      this.#chosen = this.#cellAt(event);
      this.#highlight(this.#chosen);
    });
    new ResizeObserver(() => this.#layOut()).observe(this.#slider);
  }

  get elements() {
    return [
      this.#slider,
      this.#legend,
      this.#description,
      el('details', {}, el('summary', {}, 'As a table'), this.#table),
    ];
  }

  /** Counts this server's partitions and those with all possible copies. `isShort`: there are too few servers. */
  get own() {
    const own = this.#cells.filter((cell) => cell.complete !== null);
    const partitions = (cells) => cells.reduce((sum, cell) => sum + cell.partitions, 0);
    return {
      all: partitions(own),
      complete: partitions(own.filter((cell) => cell.complete >= cell.wanted)),
      copies: this.#copies,
      isShort: own.some((cell) => cell.wanted < this.#copies),
    };
  }

  /** Shows a response of `network/partitions`; `servers` maps ids to servers. */
  draw(answer, servers) {
    this.#copies = answer.Copies;
    this.#servers = servers;
    this.#cells = cells(answer);
    this.#slider.setAttribute('aria-valuemax', String(this.#cells.length));
    this.#layOut();
    this.#cells.forEach((cell, i) => {
      const { frame, level } = this.#drawn[i];
      const height = cell.complete === null ? 0 : SIDE * Math.min(1, cell.complete / this.#copies);
      frame.setAttribute('class', kind(cell));
      level.setAttribute('class', kind(cell));
      level.setAttribute('height', height);
      level.setAttribute('y', Number(frame.getAttribute('y')) + SIDE - height);
    });
    this.#chosen = Math.min(this.#chosen, this.#cells.length - 1);
    this.#shown = Math.min(this.#shown, this.#cells.length - 1);
    this.#drawLegend();
    this.#highlight(this.#shown);
  }

  /** Lays out the cells again if the number of cells or columns has changed. */
  #layOut() {
    const columns = this.#slider.clientWidth < NARROW_BELOW ? NARROW : WIDE;
    if (columns === this.#columns && this.#drawn.length === this.#cells.length) {
      return;
    }
    this.#columns = columns;
    const rows = Math.ceil(this.#cells.length / columns);
    this.#picture.setAttribute('viewBox', `0 0 ${columns * CELL} ${Math.max(1, rows) * CELL}`);
    this.#drawn = this.#cells.map((_, i) => {
      const { frame, level } = this.#drawn[i] ?? { frame: square(), level: square() };
      const x = i % columns * CELL + 1;
      const y = Math.floor(i / columns) * CELL + 1;
      frame.setAttribute('x', x);
      level.setAttribute('x', x);
      level.setAttribute('y', y + SIDE - Number(level.getAttribute('height')));
      frame.setAttribute('y', y);
      return { frame, level };
    });
    this.#picture.replaceChildren(svg('g', { class: 'frames' }, ...this.#drawn.map(({ frame }) => frame)),
      svg('g', { class: 'levels' }, ...this.#drawn.map(({ level }) => level)), this.#cursor);
    this.#highlight(this.#shown);
  }

  #cellAt(event) {
    const box = this.#picture.getBoundingClientRect();
    const column = Math.floor((event.clientX - box.left) / box.width * this.#columns);
    const row = Math.floor((event.clientY - box.top) / box.width * this.#columns);
    return this.#clamp(row * this.#columns + Math.max(0, Math.min(this.#columns - 1, column)));
  }

  #onKey(event) {
    const step = { 'row up': -this.#columns, 'row down': this.#columns }[KEYS[event.key]] ?? KEYS[event.key];
    if (step !== undefined) {
      event.preventDefault();
      this.#chosen = this.#clamp(this.#chosen + step);
      this.#highlight(this.#chosen);
    }
  }

  #clamp(cell) {
    return Math.max(0, Math.min(this.#cells.length - 1, cell));
  }

  #highlight(number) {
    const cell = this.#cells[number];
    if (!cell) {
      return;
    }
    this.#shown = number;
    this.#cursor.setAttribute('x', String(number % this.#columns * CELL));
    this.#cursor.setAttribute('y', String(Math.floor(number / this.#columns) * CELL));
    const replicas = cell.replicas.map((id) => this.#describeReplica(id));
    const copies = this.#describeCopies(cell);
    morphChildren(this.#description, [
      el('p', {}, el('strong', {}, cell.title),
        ` · ids from ${cell.from}… · ${plural(cell.chunks, 'chunk')} here · ${copies}`),
      el('ol', {}, ...replicas.map((text) => el('li', {}, text))),
    ]);
    this.#slider.setAttribute('aria-valuenow', number + 1);
    this.#slider.setAttribute('aria-valuetext',
      `${cell.title}: ${plural(cell.chunks, 'chunk')} here, ${copies}. `
        + `Stored on ${replicas.join(', ') || 'no server'}`);
  }

  #describeCopies(cell) {
    return cell.complete === null
      ? 'stored and checked by other servers'
      : `${count(cell.complete)} of ${plural(this.#copies, 'copy', 'copies')} known to be complete`;
  }

  #describeReplica(id) {
    const server = this.#servers.get(id);
    const details = server ? [host(server.Url), `zone ${server.Zone}`] : [id];
    if (id === this.#own) {
      details.push('this server');
    } else if (server && server.State !== 'active') {
      details.push(server.State);
    }
    return details.join(', ');
  }

  /** Draws the legend and the table, which group partitions by their number of complete copies. */
  #drawLegend() {
    const groups = new Map();
    for (const cell of this.#cells) {
      const group = groups.get(`${cell.complete} ${kind(cell)}`) ?? { cell, partitions: 0, chunks: 0 };
      group.partitions += cell.partitions;
      group.chunks += cell.chunks;
      groups.set(`${cell.complete} ${kind(cell)}`, group);
    }
    const sorted = [...groups.values()].sort((one, other) => (other.cell.complete ?? -1) - (one.cell.complete ?? -1));
    const label = ({ complete }) => (complete === null
      ? 'on other servers'
      : `${count(complete)} of ${plural(this.#copies, 'copy', 'copies')} complete`);
    morphChildren(this.#legend,
      sorted.map(({ cell, partitions }) => el('li', {}, this.#swatch(cell), `${label(cell)}: ${count(partitions)}`)));
    morphChildren(this.#table, [table('Partitions by complete copies', [
      { title: 'Copies known to be complete', cell: ({ cell }) => label(cell) },
      { title: 'Partitions', kind: 'number', cell: ({ partitions }) => count(partitions) },
      { title: 'Chunks here', kind: 'number', cell: ({ chunks }) => count(chunks) },
    ], sorted, 'There are no partitions.')]);
  }

  #swatch(cell) {
    const height = cell.complete === null ? 0 : SIDE * Math.min(1, cell.complete / this.#copies);
    return svg('svg', { class: 'parts', viewBox: `0 0 ${CELL} ${CELL}`, 'aria-hidden': 'true' },
      svg('g', { class: 'frames' }, svg('rect', { class: kind(cell), x: 1, y: 1, width: SIDE, height: SIDE, rx: 1 })),
      svg('g', { class: 'levels' },
        svg('rect', { class: kind(cell), x: 1, y: 1 + SIDE - height, width: SIDE, height, rx: 1 })));
  }
}

const square = () => svg('rect', { width: SIDE, height: SIDE, rx: 1 });

/** The CSS class of a cell: compares its complete copies with the number that is possible now. */
function kind(cell) {
  if (cell.complete === null) {
    return 'elsewhere';
  }
  if (cell.complete >= cell.wanted) {
    return 'whole';
  }
  return cell.complete > 1 ? 'short' : 'last';
}

/** Converts the rows of a response to cells. */
function cells({ PartitionsPerRow: each, Servers, Possible, Partitions: rows }) {
  const digits = Math.max(1, Math.ceil(Math.log2(rows.length) / 4));
  return rows.map((row, i) => ({
    title: each === 1 ? `Partition ${count(i + 1)}` : `Partitions ${count(i * each + 1)} to ${count((i + 1) * each)}`,
    from: Math.floor(i / rows.length * 16 ** digits).toString(16).padStart(digits, '0'),
    partitions: each,
    chunks: row.Chunks,
    replicas: row.Replicas.map((index) => Servers[index]),
    complete: row.Complete,
    wanted: Possible,
  }));
}
