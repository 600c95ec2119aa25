// Shows the beginning of a CSV or TSV file as a table. Papa Parse finds the delimiter and reads quoted fields.

import { el } from '../dom.js';
import { cutNote, readStart, sheet } from './text.js';

const LIBRARY = new URL('../../lib/papaparse.js', import.meta.url).href;
const MAX_BYTES = 500_000;
const MAX_ROWS = 1_000;
const MAX_COLUMNS = 200;
const MAX_CELLS = 20_000; // the layout of more takes seconds on a phone
const NUMBER = /^[-+(]?(\p{Sc} ?|[A-Z]{3} )?-?\d[\d.,]*(E[-+]\d+)?\s?(%|\p{Sc}|[A-Z]{3})?\)?$/u; // also 5%, (2.50 €)

export async function table(file, signal) {
  const [{ text, isCut }, papa] = await Promise.all([readStart(file, MAX_BYTES, signal), loadLibrary()]);
  const { data } = papa.parse(text, { delimiter: /\.tsv$/i.test(file.Name) ? '\t' : '', skipEmptyLines: true });
  return limitedTable(data, { isCut, hasTitles: true });
}

/** Shows as many of the rows in `data` as the limits allow. If `isCut`, the last one may be incomplete. */
export function limitedTable(data, { isCut, hasTitles }) {
  const complete = (isCut && data.length > 1 ? data.slice(0, -1) : data).slice(0, MAX_ROWS);
  const widest = Math.max(1, ...complete.map((row) => row.length));
  const width = Math.min(widest, MAX_COLUMNS);
  const rows = complete.slice(0, MAX_CELLS / width);
  return [
    sheet('div', 'cells', hasTitles ? draw(rows.slice(1), width, rows[0]) : draw(rows, width)),
    (isCut || rows.length < data.length || width < widest) && cutNote(),
  ];
}

function draw(rows, width, titles) {
  const classes = Array.from({ length: width },
    (_, column) => rows.every((row) => !row[column] || NUMBER.test(row[column])) && 'number');
  const line = (tag, row) => el('tr', {}, classes.map((kind, column) => el(tag, { class: kind }, row[column])));
  return el('table', {}, titles && el('thead', {}, line('th', titles)),
    el('tbody', {}, rows.map((row) => line('td', row))));
}

/** The library is not a module. */
const loadLibrary = () =>
  globalThis.Papa ?? new Promise((resolve, reject) => {
    document.head.append(el('script', { src: LIBRARY, load: () => resolve(globalThis.Papa), error: reject }));
  });
