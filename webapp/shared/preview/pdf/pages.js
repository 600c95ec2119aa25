// The pages of a PDF, one below the other. Only visible pages have a canvas, so a long document needs little memory.

import { el } from '../../dom.js';
import { t } from '../../language.js';

const MAX_CANVAS_PIXELS = 16_000_000; // the limit of Safari on phones
const MAX_PAGES = 5_000;
const PAGES_ABOVE = 4; // that may be drawn after a jump, and must not change their height then
const MARGIN = 8; // px above a page after a jump

/** @typedef {{number: number, boxes: number[][]}} Match A box is left, top, right, bottom, as fractions of a page. */

export class Pages {
  /** Fires "error" if a page cannot be drawn. Its parent must scroll. */
  element;
  /** How often the reader has turned the pages clockwise, from 0 to 3. */
  turns = 0;
  #opened;
  #shape;
  /** @type {HTMLElement[]} */
  #sheets;
  #observer;
  /** @type {Map<Match, HTMLElement[]>} */
  #marks = new Map();

  /** `opened` is a document of PDF.js, and `shape` the width of its first page divided by the height. */
  constructor(opened, shape, signal) {
    this.#opened = opened;
    this.#shape = shape;
    this.#sheets = Array.from({ length: Math.min(opened.numPages, MAX_PAGES) }, (_, index) =>
      el('div', {
        role: 'group',
        'aria-label': t('Page {number} of {count}', { number: index + 1, count: opened.numPages }),
      }));
    this.element = el('div', { class: 'pdf-pages' }, this.#sheets,
      opened.numPages > MAX_PAGES && el('p', {}, t('Download the file to read the other pages.')));
    this.element.style.setProperty('--shape', String(shape));
    this.#observer = new IntersectionObserver((changes) => changes.forEach(({ target, isIntersecting }) => {
      target.querySelector('canvas')?.remove();
      if (isIntersecting) {
        this.#draw(target).catch(() => signal.aborted || target.dispatchEvent(new Event('error')));
      }
    }), { scrollMargin: '100%' });
    let drawnWidth;
    const resizes = new ResizeObserver(([{ contentRect }]) => {
      if (contentRect.width !== drawnWidth) {
        drawnWidth = contentRect.width;
        this.#redraw();
      }
    });
    resizes.observe(this.element);
    signal.addEventListener('abort', () => [this.#observer, resizes].forEach((one) => one.disconnect()));
  }

  get count() {
    return this.#sheets.length;
  }

  /** The number of the page that is being read, from 1. */
  get current() {
    const frame = this.element.parentElement;
    const { top, height } = frame.getBoundingClientRect();
    const isAtEnd = frame.scrollTop > 0 && frame.scrollTop + frame.clientHeight >= frame.scrollHeight - 1;
    const index = this.#sheets.findIndex((sheet) => {
      const box = sheet.getBoundingClientRect();
      return box.bottom > top + Math.min(height, box.height) / 2;
    });
    return isAtEnd || index < 0 ? this.count : index + 1;
  }

  /** Resolves with a page of PDF.js. */
  page(number) {
    return this.#opened.getPage(number);
  }

  async goTo(number) {
    await this.#fitUpTo(number);
    const frame = this.element.parentElement;
    frame.scrollTop += this.#sheets[number - 1].getBoundingClientRect().top - frame.getBoundingClientRect().top
      - MARGIN;
  }

  /** Turns all pages clockwise by a quarter. */
  turn() {
    this.turns = (this.turns + 1) % 4;
    this.element.style.setProperty('--shape', String(this.turns % 2 ? 1 / this.#shape : this.#shape));
    this.#sheets.forEach((sheet) => sheet.style.removeProperty('aspect-ratio'));
    this.#marks.forEach((_, match) => this.#place(match));
    this.#redraw();
  }

  /** @param {Match} match */
  highlight(match) {
    this.#marks.set(match, match.boxes.map(() => el('mark')));
    this.#place(match);
    this.#sheets[match.number - 1].append(...this.#marks.get(match));
  }

  clearHighlights() {
    this.#marks.forEach((marks) => marks.forEach((mark) => mark.remove()));
    this.#marks.clear();
  }

  /** Makes a highlighted match stand out, and scrolls it to the middle. */
  async reveal(match) {
    const marks = this.#marks.get(match);
    this.element.querySelectorAll('.is-current').forEach((mark) => mark.classList.remove('is-current'));
    marks.forEach((mark) => mark.classList.add('is-current'));
    await this.#fitUpTo(match.number);
    if (marks[0].isConnected) {
      const frame = this.element.parentElement;
      const [view, box] = [frame, marks[0]].map((one) => one.getBoundingClientRect());
      frame.scrollBy(box.x + box.width / 2 - view.x - view.width / 2, box.y - view.y - view.height / 2);
    }
  }

  #place(match) {
    match.boxes.forEach((box, index) => {
      const [left, top, right, bottom] = turned(box, this.turns);
      this.#marks.get(match)[index].style.inset = [top, 1 - right, 1 - bottom, left]
        .map((part) => `${100 * part}%`).join(' ');
    });
  }

  #redraw() {
    this.#observer.disconnect(); // observing anew draws the visible pages again
    this.#sheets.forEach((sheet) => this.#observer.observe(sheet));
  }

  #fitUpTo(number) {
    return Promise.all(this.#sheets.slice(Math.max(0, number - 1 - PAGES_ABOVE), number).map((one) => this.#fit(one)));
  }

  /** Gives a sheet the shape of its page, and resolves with that page. */
  async #fit(sheet) {
    const page = await this.page(this.#sheets.indexOf(sheet) + 1);
    const { width, height } = viewportOf(page, this.turns);
    sheet.style.aspectRatio = width / height;
    return page;
  }

  async #draw(sheet) {
    const canvas = el('canvas');
    sheet.prepend(canvas);
    const page = await this.#fit(sheet);
    if (!canvas.isConnected) {
      return; // scrolled past
    }
    await render(page, canvas, { turns: this.turns, pixelsWide: sheet.clientWidth * devicePixelRatio });
    const { items } = await page.getTextContent();
    canvas.textContent = items.map(({ str, hasEOL }) => (hasEOL ? `${str}\n` : str)).join(''); // for screen readers
    page.cleanup();
  }
}

/** At the scale 1, a unit is 1/72 inch. */
export const viewportOf = (page, turns, scale = 1) => page.getViewport({ scale, rotation: page.rotate + 90 * turns });

/** Draws a page of PDF.js, with fewer pixels than wanted if a canvas cannot have so many. */
export function render(page, canvas, { turns, pixelsWide, intent = 'display' }) {
  const { width, height } = viewportOf(page, turns);
  const maxScale = Math.sqrt(MAX_CANVAS_PIXELS / (width * height));
  const viewport = viewportOf(page, turns, Math.min(maxScale, pixelsWide / width));
  canvas.width = Math.round(viewport.width);
  canvas.height = Math.round(viewport.height);
  return page.render({ canvas, viewport, intent }).promise;
}

function turned(box, turns) {
  const [left, top, right, bottom] = box;
  return turns === 0 ? box : turned([1 - bottom, left, 1 - top, right], turns - 1);
}
