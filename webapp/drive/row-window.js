// Draws only the rows near the screen, so that the length of a list does not matter. All rows have the same height;
// list.css places them by --index.

const SPARE_ROWS = 8; // above and below the screen

export class RowWindow {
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
  }

  /** The row at `keptIndex` stays in the page when it is scrolled away, so that it can keep the focus. */
  show(entries, keptIndex) {
    this.#entries = entries;
    this.#keptIndex = keptIndex;
    this.#body.style.setProperty('--count', entries.length);
    this.#draw();
  }

  #draw() {
    const wanted = new Map(this.#indexes().map((index) => [this.#rows.id(this.#entries[index]), index]));
    for (const [id, element] of this.#drawn) {
      if (!wanted.has(id)) {
        this.#drawn.delete(id);
        element.remove();
      }
    }
    let next = this.#body.firstElementChild;
    for (const [id, index] of wanted) {
      const element = this.#drawn.get(id) ?? this.#rows.create(this.#entries[index]);
      this.#drawn.set(id, element);
      if (element.dataset.index !== String(index)) {
        element.style.setProperty('--index', index);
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
    const { top, height } = this.#body.getBoundingClientRect();
    if (height === 0) {
      return [];
    }
    const rowHeight = height / this.#entries.length;
    const first = Math.floor(-top / rowHeight) - SPARE_ROWS;
    const length = Math.ceil(innerHeight / rowHeight) + 2 * SPARE_ROWS;
    return [this.#keptIndex, ...Array.from({ length }, (_, offset) => first + offset)]
      .filter((index) => index in this.#entries).sort((one, other) => one - other);
  }
}
