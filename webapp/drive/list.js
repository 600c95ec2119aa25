// The list of a view, with its selection and shortcuts. One row is active: only that row is reached with Tab.

import { el, find, replaceIfChanged, targetOf } from '../shared/dom.js';
import { iconButton } from '../shared/forms.js';
import { icon } from '../shared/icons.js';
import { t } from '../shared/language.js';
import { actionsFor } from './actions.js';
import { startDrag } from './drag.js';
import { isFavourite } from './favourites.js';
import { prefersGrid, rememberLayout } from './layout.js';
import { openMenu } from '../shared/menu.js';
import { RowWindow } from './row-window.js';
import { columnTitles, itemRow, noteOf, showProgress, uploadRow } from './rows.js';
import { sortBy, sorted } from './sorting.js';

const STEPS = { ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10, End: Infinity, Home: -Infinity };
const GRID_STEPS = { ...STEPS, PageDown: 3, PageUp: -3 };
const SIDE_STEPS = { ArrowRight: 1, ArrowLeft: -1 };
const [list, table, columns, body, bar] = ['list', 'files', 'columns', 'file-rows', 'selection']
  .map((id) => document.getElementById(id));
const rowWindow = new RowWindow(body, { id: rowId, create: createRow, update: updateRow });
const selectedKeys = new Set();
let view = null;
let items = []; // those of the view, sorted
let uploads = [];
let entries = []; // the rows: uploads, then items
let active = 0;
let rangeStart = null; // the key from which Shift selects

export const listedItems = () => items;

/** Shows a view. If it is the same one as before, selection and focus stay. */
export function showList(next, nextUploads) {
  const isSameView = view?.hash === next.hash && view.column.title === next.column.title;
  view = next;
  list.classList.toggle('is-trash', Boolean(view.isTrash));
  items = view.isOrdered ? view.items : sorted(view.items);
  const stillSelected = isSameView ? selectedItems() : [];
  selectedKeys.clear();
  if (!isSameView) {
    entries = [];
    active = 0;
    setLayout(prefersGrid(view));
  }
  showUploads(nextUploads);
  select(stillSelected, true);
}

/** Shows unfinished uploads as the first rows, in place of the items with their names. */
export function showUploads(next) {
  const hadFocus = body.contains(document.activeElement);
  const activeKey = entries[active]?.key;
  uploads = next;
  const uploadEntries = new Map(uploads.map((upload) => {
    const key = upload.name + (upload.isFolder ? '/' : '');
    return [key, { key, upload, stored: undefined }];
  }));
  for (const item of items.filter(({ key }) => uploadEntries.has(key))) {
    uploadEntries.get(item.key).stored = item;
  }
  entries = [...uploadEntries.values(), ...items.filter(({ key }) => !uploadEntries.has(key))];
  list.hidden = entries.length === 0;
  table.ariaRowCount = String(entries.length + 1);
  activate(indexOf(activeKey) < 0 ? active : indexOf(activeKey));
  if (hadFocus && !body.contains(document.activeElement)) {
    focusList();
  }
}

/** Calls `redraw`, and scrolls so that the row at the top of the screen stays there if rows come or go above it. */
export function keepScrollPosition(redraw) {
  const index = rowWindow.topIndex;
  const key = entries[index]?.key;
  const before = scrollY;
  redraw();
  if (indexOf(key) >= 0) {
    scrollTo(0, before + rowWindow.offsetOf(indexOf(key)) - rowWindow.offsetOf(index));
  }
}

/** Gives the focus to the active row, or to the page if there are no rows. */
export function focusList() {
  const row = activeRow();
  (row?.querySelector('a') ?? row?.querySelector('input, button') ?? list.closest('main'))
    .focus({ preventScroll: true });
}

/** Scrolls to the item with this key, if there is one, and gives it the focus. */
export function reveal(key) {
  if (indexOf(key) >= 0) {
    goTo(indexOf(key));
  }
}

export const selectAll = (isSelected) => select(items, isSelected);

export const selectKey = (key) => select(items.filter((item) => item.key === key), true);

/** Runs the action with this shortcut on the selected items, or else on the one that has the focus. */
export function runShortcut(shortcut) {
  const focused = body.contains(document.activeElement) && !entries[active].upload ? [entries[active]] : [];
  const targets = selectedKeys.size > 0 ? selectedItems() : focused;
  if (targets.length > 0) {
    actionsFor(targets, view).flat().find((action) => action.shortcut === shortcut)?.run();
  }
}

const selectedItems = () => items.filter(({ key }) => selectedKeys.has(key));
const selectionOr = (entry) => (selectedKeys.has(entry.key) ? selectedItems() : [entry]);
const indexOf = (key) => entries.findIndex((entry) => entry.key === key);
const activeRow = () => body.querySelector(`[data-index="${active}"]`);
const rowIndexOf = (event) => Number(event.target.closest('[role=row]').dataset.index);

function activate(index) {
  active = Math.max(0, Math.min(index, entries.length - 1));
  rowWindow.show(entries, active);
}

function goTo(index) {
  activate(index);
  activeRow().scrollIntoView({ block: 'nearest' });
  focusList();
}

function rowId(entry) {
  return JSON.stringify([
    view.hash,
    entry.key,
    rowWindow.isGrid,
    entry.upload
      ? Boolean(entry.stored)
      : [
        entry.ModifiedAt,
        entry.ETag,
        entry.Size,
        entry.Name,
        entry.Id,
        entry.Lock,
        isFavourite(entry),
        noteOf(entry, view),
      ],
  ]);
}

function createRow(entry) {
  return entry.upload
    ? uploadRow(entry, (event) => entries[rowIndexOf(event)].upload.cancel())
    : itemRow(entry, view, {
      isGrid: rowWindow.isGrid,
      onSelect: toggle,
      onMenu: (opener) => showMenu([entry], opener),
    });
}

function updateRow(row, entry, index) {
  const tabIndex = index === active ? 0 : -1;
  for (const control of row.querySelectorAll('a, button, input')) {
    if (control.tabIndex !== tabIndex) { // setting it on the focused control makes the browser compute all styles
      control.tabIndex = tabIndex;
    }
  }
  if (entry.upload) {
    showProgress(row, entry.upload);
  } else {
    row.querySelector('input').checked = selectedKeys.has(entry.key);
  }
}

function drawColumns() {
  columns.replaceChildren(
    ...columnTitles(view, {
      isGrid: rowWindow.isGrid,
      onSelectAll: selectAll,
      onSort: sort,
      onSwitchLayout: switchLayout,
    }),
  );
}

function sort(column) {
  sortBy(column);
  drawColumns();
  showList(view, uploads);
  activate(0);
  find(columns, '[aria-sort] button').focus();
}

function setLayout(isGrid) {
  rowWindow.isGrid = isGrid;
  list.classList.toggle('is-grid', isGrid);
  drawColumns();
}

function switchLayout() {
  const index = rowWindow.topIndex;
  setLayout(!rowWindow.isGrid);
  rememberLayout(view, rowWindow.isGrid);
  showList(view, uploads);
  if (index > 0) {
    scrollBy(0, body.getBoundingClientRect().top + rowWindow.offsetOf(index));
  }
  find(columns, '[data-column=actions] button').focus({ preventScroll: true });
}

function showMenu(targets, opener, event) {
  openMenu(opener,
    targets.length === 1
      ? targets[0].Name
      : t('{count, plural, one {# item} other {# items}}', { count: targets.length }), actionsFor(targets, view),
    event);
}

const range = (one, other) => entries.slice(Math.min(one, other), Math.max(one, other) + 1);

/** Selects or deselects the row of the event; with Shift, all rows from the previous one on. */
function toggle(event) {
  const index = rowIndexOf(event);
  const start = event.shiftKey && selectedKeys.size > 0 ? indexOf(rangeStart) : -1;
  rangeStart = entries[index].key;
  select(range(start < 0 ? index : start, index), !selectedKeys.has(rangeStart));
}

function select(some, isSelected) {
  for (const { key } of some.filter((entry) => !entry.upload)) {
    selectedKeys[isSelected ? 'add' : 'delete'](key);
  }
  rowWindow.show(entries, active);
  drawBar(selectedItems());
}

function drawBar(selected) {
  const text = selected.length > 0
    ? t('{count, plural, one {# selected} other {# selected}}', { count: selected.length })
    : '';
  const actions = selected.length > 0 ? actionsFor(selected, view).flat().filter((one) => !one.isMenuOnly) : [];
  const hadFocus = bar.contains(document.activeElement);
  const run = (label) => actionsFor(selectedItems(), view).flat().find((action) => action.label === label).run();
  bar.hidden = selected.length === 0;
  const isChanged = replaceIfChanged(bar, el('p', {}, text),
    el('div', {},
      actions.map((action) =>
        el('button', { type: 'button', class: 'button quiet', title: action.label, click: () => run(action.label) },
          icon(action.icon), el('span', {}, action.label))
      )), iconButton('remove', t('Clear'), t('selection'), () => selectAll(false)));
  if (hadFocus && isChanged) {
    focusList();
  }
  Object.assign(columns.querySelector('input'), {
    checked: !bar.hidden && selected.length === items.length,
    indeterminate: !bar.hidden && selected.length < items.length,
  });
  replaceIfChanged(document.getElementById('spoken'), text);
}

/** The number of entries by which a key moves the focus; 0 for other keys. */
function stepOf(key) {
  return rowWindow.isGrid ? SIDE_STEPS[key] ?? (GRID_STEPS[key] ?? 0) * rowWindow.columns : STEPS[key] ?? 0;
}

body.addEventListener('dragstart', (event) => {
  if (targetOf(event).parentElement === body) { // not selected text
    activate(rowIndexOf(event));
    startDrag(event, selectionOr(entries[active]));
  }
});
body.addEventListener('focusin', (event) => activate(rowIndexOf(event)));
body.addEventListener('keydown', (event) => {
  const from = active;
  if (stepOf(event.key) !== 0 && !event.altKey) {
    event.preventDefault();
    goTo(from + stepOf(event.key));
    if (event.shiftKey) {
      select(range(from, active), true);
    }
  } else if (event.key === ' ' && targetOf(event).matches('a')) {
    event.preventDefault();
    toggle(event);
  }
});
body.addEventListener('click', (event) => {
  if (event.shiftKey && targetOf(event).matches('a')) {
    event.preventDefault();
    toggle(event);
  }
});
body.addEventListener('contextmenu', (event) => {
  const entry = entries[rowIndexOf(event)];
  const opener = targetOf(event).closest('[role=row]').querySelector('[aria-haspopup]');
  const show = () => showMenu(selectionOr(entry), opener, event);
  if (opener) {
    event.preventDefault();
    if (event.buttons === 0) {
      show();
    } else {
      addEventListener('pointerup', () => setTimeout(show), { once: true }); // releasing the button closes menus
    }
  }
});
