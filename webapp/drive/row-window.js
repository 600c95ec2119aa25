// Draws only the rows near the screen, so that the length of a list does not matter. All rows have the same height;
// list.css places them by --row-number. In a grid, several entries are side by side.

const SPARE_ENTRIES = 8; // above and below the screen
const MIN_TILE_WIDTH = 168; // px
const MIN_GRID_COLUMNS = 2;

export class RowWindow {
  isGrid = false;
  #body;
  #rows;
  #entries = [];
  #keptIndex = 0;
  #drawn = new Map();

  /** `rows` is {id(entry), create(entry), update(element, entry, index)}. An element stays as long as its id does. */
  constructor(body, rows) {
    this.#body = body;
    this.#rows = rows;
    addEventListener('scroll', () => this.#draw());
    addEventListener('resize', () => this.#draw());
    new ResizeObserver(() => requestAnimationFrame(() => this.#draw())).observe(body); // the details take some width
  }

  /** The number of entries that are side by side. */
  get columns() {
    return this.isGrid ? Math.max(MIN_GRID_COLUMNS, Math.floor(this.#body.clientWidth / MIN_TILE_WIDTH)) : 1;
  }

  /** The index of the first entry at the top of the screen; negative if the list begins further down. */
  get topIndex() {
    return Math.floor(-this.#body.getBoundingClientRect().top / this.#rowHeight) * this.columns;
  }

  /** The distance of an entry from the top of the list, in px. */
  offsetOf(index) {
    return Math.floor(index / this.columns) * this.#rowHeight;
  }

  /** The row at `keptIndex` stays in the page when it is scrolled away, so that it can keep the focus. */
  show(entries, keptIndex) {
    this.#entries = entries;
    this.#keptIndex = keptIndex;
    this.#draw();
  }

  get #rowCount() {
    return Math.ceil(this.#entries.length / this.columns);
  }

  get #rowHeight() {
    return this.#body.getBoundingClientRect().height / (this.#rowCount || 1);
  }

  #draw() {
    const { columns } = this;
    this.#body.style.setProperty('--count', this.#rowCount);
    this.#body.style.setProperty('--columns', columns);
    const wanted = new Map(this.#indexes().map((index) => [this.#rows.id(this.#entries[index]), index]));
    for (const [id, element] of this.#drawn) {
      if (!wanted.has(id)) {
        this.#drawn.delete(id);
        element.querySelector('img')?.removeAttribute('src'); // cancels its request
        element.remove();
      }
    }
    let next = this.#body.firstElementChild;
    for (const [id, index] of wanted) {
      const element = this.#drawn.get(id) ?? this.#rows.create(this.#entries[index]);
      this.#drawn.set(id, element);
      element.style.setProperty('--row-number', Math.floor(index / columns));
      element.style.setProperty('--column', index % columns);
      if (element.dataset.index !== String(index)) {
        element.dataset.index = index;
        element.ariaRowIndex = index + 2; // the column titles are row 1
      }
      this.#rows.update(element, this.#entries[index], index);
      if (element === next) {
        next = next.nextElementSibling;
      } else {
        this.#body.insertBefore(element, next);
      }
    }
  }

  #indexes() {
    if (this.#rowHeight === 0) {
      return [];
    }
    const first = this.topIndex - SPARE_ENTRIES;
    const length = (Math.ceil(innerHeight / this.#rowHeight) + 1) * this.columns + 2 * SPARE_ENTRIES;
    return [this.#keptIndex, ...Array.from({ length }, (_, offset) => first + offset)]
      .filter((index) => index in this.#entries).sort((one, other) => one - other);
  }
}
