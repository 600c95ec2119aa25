// Tables, cards and other parts of the admin page.

import { el, svg } from '../shared/dom.js';
import { button } from '../shared/forms.js';

export { el, svg };

/** @import { Content } from '../shared/dom.js' */

/**
 * @typedef {object} Column
 * @property {string} title
 * @property {(row: any) => Content} cell
 * @property {string} [kind] a CSS class
 * @property {boolean} [spoken] shows the title only to screen readers
 * @property {(row: any) => unknown} [has] a row's cell is empty if it is false; the column is hidden if all are
 */

const PHONE_COLUMNS = 3; // on a phone, a table with more columns shows each row as a card

/**
 * A table, or the sentence `empty` if there are no rows. `key` identifies a row across updates.
 * @param {string} caption
 * @param {Column[]} allColumns
 * @param {unknown[]} rows
 * @param {Content} [empty]
 * @param {(row: any) => string | number | null} [key]
 */
export function table(caption, allColumns, rows, empty, key = () => null) {
  if (rows.length === 0) {
    return el('p', { class: 'empty' }, empty);
  }
  const columns = allColumns.filter(({ has }) => !has || rows.some(has));
  const isStacked = columns.filter(({ kind }) => !kind?.includes('spread')).length > PHONE_COLUMNS;
  return el('div', { class: 'scroll', tabindex: 0, role: 'region', 'aria-label': caption },
    el('table', { class: isStacked && 'stacked' },
      el('thead', {},
        el('tr', {},
          columns.map(({ title, kind, spoken }) =>
            el('th', { scope: 'col', class: kind }, spoken ? el('span', { class: 'spoken' }, title) : title)
          ))),
      el('tbody', {},
        rows.map((row) =>
          el('tr', { 'data-key': key(row) },
            columns.map(({ title, kind, spoken, has, cell }) =>
              el('td', { class: kind, 'data-title': !spoken && title }, !has || has(row) ? cell(row) : null)
            ))
        ))));
}

/**
 * A card with a table; nothing if there are no rows.
 * @param {string} title
 * @param {Column[]} columns
 * @param {unknown[]} rows
 */
export const tableCard = (title, columns, rows) => (rows.length === 0 ? '' : card(title, table(title, columns, rows)));

/**
 * An icon and a name, with an optional caption that has the CSS class `kind`.
 * @param {Node | null} picture
 * @param {Content} name
 * @param {Content} [below]
 */
export function nameCell(picture, name, below, kind = '') {
  return el('div', { class: 'named' }, picture,
    el('div', {}, name, below ? el('p', { class: `under ${kind}` }, below) : null));
}

/**
 * A bar that shows `value` of `max`, and the same in words.
 * @param {number} value
 * @param {number} max
 * @param {string} text
 */
export const meter = (value, max, text) =>
  el('div', { class: 'meter' }, el('progress', { max: max || 1, value, 'aria-hidden': 'true' }), el('span', {}, text));

/**
 * A description list; pairs without a value are omitted.
 * @param {Content[][]} pairs
 */
export function facts(pairs) {
  return el('dl', { class: 'pairs' },
    ...pairs.filter(([, value]) => value !== null && value !== undefined && value !== '')
      .flatMap(([term, value]) => [el('dt', {}, term), el('dd', {}, value)]));
}

/**
 * @param {string} title
 * @param {Content} [hint]
 */
export function head(title, hint) {
  return el('div', { class: 'head' }, el('h1', {}, title), hint ? el('p', {}, hint) : null);
}

/**
 * The first line of a section: what it shows, and beside that a button or a status.
 * @param {Content} text
 * @param {Content} [beside]
 */
export const intro = (text, beside) => el('div', { class: 'head intro' }, el('p', {}, text), beside);

/**
 * @param {string | null} title
 * @param {...Content} children
 */
export function card(title, ...children) {
  return el('section', { class: 'card' }, title ? el('h2', {}, title) : null, ...children);
}

/**
 * A card with a key figure: its title, its value and a hint.
 * @param {string} title
 * @param {Content} value
 * @param {Content} hint
 */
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

/**
 * A short state in a coloured shape. `kind` is warm, bad or faint; without one, all is well.
 * @param {Content} text
 * @param {string} [kind]
 */
export const pill = (text, kind = '') => el('span', { class: `pill ${kind}`.trim() }, text);

/** @param {...Content} fields */
export const sideBySide = (...fields) => el('div', { class: 'side-by-side' }, ...fields);

/**
 * The way to a folder, which ends in the heading of the view.
 * @param {string[][]} above pairs of a title and an address
 * @param {string} title
 */
export const crumbs = (above, title) =>
  el('nav', { class: 'crumbs', 'aria-label': 'Folder' },
    el('ol', {}, above.map(([text, href]) => el('li', {}, el('a', { href }, text))),
      el('li', {}, el('h1', {}, title))));

/**
 * The buttons below a list that is shown page by page; nothing if it has only one.
 * @param {string[]} pages where each page begins, up to the one that is shown
 * @param {string | null} next where the next one begins
 * @param {(pages: string[]) => unknown} turn
 */
export function pager(pages, next, turn) {
  const step = (label, disabled, to) => Object.assign(button(label, () => turn(to)), { disabled });
  return pages.length === 1 && next === null
    ? ''
    : el('div', { class: 'row end' }, step('Previous', pages.length === 1, pages.slice(0, -1)),
      step('Next', next === null, [...pages, next]));
}
