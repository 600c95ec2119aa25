// Tables, cards and other parts of the admin page.

import { el, svg } from '../shared/dom.js';

export { el, svg };

const PHONE_COLUMNS = 3; // on a phone, a table with more columns shows each row as a card

/**
 * A table, or the sentence `empty` if there are no rows. Columns are {title, cell(row), kind, spoken, has(row)}:
 * `kind` is a CSS class, and `spoken` shows the title only to screen readers. If `has` is false for a row, its cell is
 * empty; if it is false for all rows, the column is hidden. key(row) identifies a row across updates.
 */
export function table(caption, allColumns, rows, empty, key = () => null) {
  if (rows.length === 0) {
    return el('p', { class: 'empty' }, empty);
  }
  const columns = allColumns.filter(({ has }) => !has || rows.some(has));
  const isStacked = columns.filter(({ kind }) => !kind?.includes('spread')).length > PHONE_COLUMNS;
  return el('div', { class: 'scroll', tabindex: 0, role: 'region', 'aria-label': caption },
    el('table', { class: isStacked && 'stacked' },
      el('thead', {}, el('tr', {}, columns.map(({ title, kind, spoken }) =>
        el('th', { scope: 'col', class: kind }, spoken ? el('span', { class: 'spoken' }, title) : title)))),
      el('tbody', {}, rows.map((row) => el('tr', { 'data-key': key(row) },
        columns.map(({ title, kind, spoken, has, cell }) =>
          el('td', { class: kind, 'data-title': !spoken && title }, !has || has(row) ? cell(row) : null)))))));
}

/** A card with a table; nothing if there are no rows. */
export const tableCard = (title, columns, rows) => (rows.length === 0 ? '' : card(title, table(title, columns, rows)));

/** An icon and a name, with an optional caption that has the CSS class `kind`. */
export function nameCell(picture, name, below, kind = '') {
  return el('div', { class: 'named' }, picture,
    el('div', {}, name, below ? el('p', { class: `under ${kind}` }, below) : null));
}

/** A bar that shows `value` of `max`, and the same in words. */
export const meter = (value, max, text) => el('div', { class: 'meter' },
  el('progress', { max: max || 1, value, 'aria-hidden': 'true' }), el('span', {}, text));

/** A description list; pairs without a value are omitted. */
export function facts(pairs) {
  return el('dl', { class: 'pairs' },
    ...pairs.filter(([, value]) => value !== null && value !== undefined && value !== '')
    .flatMap(([term, value]) => [el('dt', {}, term), el('dd', {}, value)]));
}

export function head(title, hint) {
  return el('div', { class: 'head' }, el('h1', {}, title), hint ? el('p', {}, hint) : null);
}

/** The first line of a section: what it shows, and beside that a button or a status. */
export const intro = (text, beside) => el('div', { class: 'head intro' }, el('p', {}, text), beside);

export function card(title, ...children) {
  return el('section', { class: 'card' }, title ? el('h2', {}, title) : null, ...children);
}

/** A card with a key figure: its title, its value and a hint. */
export function figure(title, value, hint) {
  return el('section', { class: 'card' }, el('h2', {}, title), el('p', { class: 'figure' }, value),
    el('p', { class: 'hint' }, hint));
}

/** When an element in `view` with the attribute data-do is clicked, calls the action of that name with its data. */
export function onAction(view, attempt, actions) {
  view.addEventListener('click', ({ target }) => {
    const data = target.closest('[data-do]')?.dataset;
    if (data) {
      attempt(() => actions[data.do](data));
    }
  });
}
