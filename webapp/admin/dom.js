// Tables, cards and other parts of the admin page.

import { el, svg } from '../page/dom.js';

export { el, svg };

/**
 * A table that scrolls sideways. Columns are {title, cell(row), kind, spoken}: `kind` is a CSS class, and `spoken`
 * shows the title only to screen readers. key(row) identifies a row across updates.
 */
export function table(caption, columns, rows, empty, key = () => null) {
  if (rows.length === 0) {
    return el('p', { class: 'empty' }, empty);
  }
  return el('div', { class: 'scroll', tabindex: 0, role: 'region', 'aria-label': caption },
    el('table', {},
      el('thead', {}, el('tr', {}, ...columns.map((column) =>
        el('th', { scope: 'col', class: column.kind ?? null },
          column.spoken ? el('span', { class: 'spoken' }, column.title) : column.title)))),
      el('tbody', {}, ...rows.map((row) => el('tr', { 'data-key': key(row) }, ...columns.map((column) =>
        el('td', { class: column.kind ?? null }, column.cell(row))))))));
}

/** A description list; pairs without a value are omitted. */
export function facts(pairs) {
  return el('dl', { class: 'pairs' },
    ...pairs.filter(([, value]) => value !== null && value !== undefined && value !== '')
    .flatMap(([term, value]) => [el('dt', {}, term), el('dd', {}, value)]));
}

export function head(title, hint) {
  return el('div', { class: 'head' }, el('h1', {}, title), hint ? el('p', {}, hint) : null);
}

export function card(title, ...children) {
  return el('section', { class: 'card' }, title ? el('h2', {}, title) : null, ...children);
}

/** A card with a key figure: its title, its value and a hint. */
export function figure(title, value, hint) {
  return el('section', { class: 'card' }, el('h2', {}, title), el('p', { class: 'figure' }, value),
    el('p', { class: 'hint' }, hint));
}
