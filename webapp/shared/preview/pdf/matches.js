// Finds words on the pages of a PDF. Case, accents and the kind of space between words do not matter.

import { el } from '../../dom.js';
import { viewportOf } from './pages.js';

const [ASCENT, DESCENT] = [0.9, -0.25]; // of the size of the font

const ruler = el('canvas').getContext('2d');
const fold = (character) => character.normalize('NFKD').toLowerCase().replace(/\p{M}/gu, '').replace('ς', 'σ');

/**
 * Yields each Match of `query`, from the first page on.
 * @param {import('./pages.js').Pages} pages
 * @param {string} query
 * @param {string[]} texts those of the pages that earlier searches have read, by their numbers
 * @param {AbortSignal} signal
 */
export async function* matchesOf(pages, query, texts, signal) {
  const wanted = searchable([{ str: query }]).text.trim();
  for (let number = 1; wanted && number <= pages.count && !signal.aborted; number++) {
    if (texts[number]?.includes(wanted) === false) {
      continue;
    }
    const page = await pages.page(number);
    const { items, styles } = await page.getTextContent();
    const { text, origins } = searchable(items);
    texts[number] = text;
    for (let at = text.indexOf(wanted); at >= 0; at = text.indexOf(wanted, at + wanted.length)) {
      const parts = Map.groupBy(origins.slice(at, at + wanted.length), ({ item }) => item);
      const boxes = [...parts].filter(([item]) => item.str.trim())
        .map(([item, own]) => boxOf(item, own[0].from, own.at(-1).to, styles[item.fontName], viewportOf(page, 0)));
      yield { number, boxes };
    }
  }
}

/** Returns the folded text, and for each of its code units the item and the range in it that it comes from. */
function searchable(items) {
  const units = [];
  const origins = [];
  for (const item of items) {
    let from = 0;
    for (const character of item.hasEOL ? `${item.str} ` : item.str) {
      const origin = { item, from, to: from + character.length };
      for (const unit of fold(character).replace(/\s/g, ' ').split('')) {
        if (unit !== ' ' || units.at(-1) !== ' ') {
          units.push(unit);
          origins.push(origin);
        }
      }
      from = origin.to;
    }
  }
  return { text: units.join(''), origins };
}

/** PDF.js gives only the place of a whole item, so a similar font tells where its letters are. */
function boxOf({ str, dir, width, transform: [a, b, c, d, x, y] }, from, to, { fontFamily }, viewport) {
  ruler.font = `100px ${fontFamily}`;
  const ends = [from, to].map((end) => {
    const part = ruler.measureText(str.slice(0, end)).width / (ruler.measureText(str).width || 1);
    return (dir === 'rtl' ? 1 - part : part) * width / Math.hypot(a, b);
  });
  const corners = ends.flatMap((along) =>
    [ASCENT, DESCENT].map((up) => viewport.convertToViewportPoint(x + a * along + c * up, y + b * along + d * up))
  );
  const xs = corners.map((corner) => corner[0] / viewport.width);
  const ys = corners.map((corner) => corner[1] / viewport.height);
  return [Math.min(...xs), Math.min(...ys), Math.max(...xs), Math.max(...ys)];
}
