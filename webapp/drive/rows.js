// The elements of the list: column titles, files, folders and unfinished uploads.

import { isFolder, tileOf } from '../shared/shares.js';
import { displayName } from '../shared/display-names.js';
import { el } from '../shared/dom.js';
import { holderOf, lockText } from '../shared/file-lock.js';
import { bytes, date } from '../shared/format.js';
import { button, iconButton } from '../shared/forms.js';
import { faceTile, icon, person } from '../shared/icons.js';
import { t } from '../shared/language.js';
import { may, mayMove, mayShare } from './account.js';
import { folderHash, previewHash, trashHash } from './address.js';
import { thumbnailUrl } from './api.js';
import { restore, share } from './changes.js';
import { isFavourite } from './favourites.js';
import { allowsGrid } from './layout.js';
import { mountHash, mountIcon, mountNote, mountPeople } from './mounts.js';
import { protectionOf } from './object-lock.js';
import { passage } from './search/passage.js';
import { order } from './sorting.js';
import { showThumbnail } from './thumbnails.js';

const LIST_THUMBNAIL = 96; // px
const GRID_THUMBNAIL = 320; // px
const MOST_FACES = 3;
const touchScreen = matchMedia('(pointer: coarse)'); // a long press opens the menu there, and does not drag

const cell = (column, ...content) => el('div', { role: 'cell', 'data-column': column }, ...content);
const checkbox = (label, click) => el('label', {}, el('input', { type: 'checkbox', 'aria-label': label, click }));

export function columnTitles(view, { isGrid, onSort, onSelectAll, onSwitchLayout }) {
  const otherLayout = isGrid ? 'list' : 'grid';
  const direction = order.isAscending ? 'ascending' : 'descending';
  const title = (column, content) =>
    el('div', {
      role: 'columnheader',
      'data-column': column,
      'aria-sort': !view.isOrdered && column === order.column && direction,
    }, content);
  const sortable = (column, text) =>
    title(column, view.isOrdered
      ? text
      : el('button', { type: 'button', click: () => onSort(column) }, text, column === order.column && icon('right')));
  return [
    cell('pick', checkbox(t('Select all'), ({ target }) => onSelectAll(target.checked))),
    sortable('name', t('Name')),
    title('note', view.column.title),
    view.isTrash ? title('size', t('Deleted by')) : sortable('size', t('Size')),
    sortable('changed', view.isTrash ? t('column|Deleted') : t('Changed')),
    title('actions', [
      el('span', { class: 'spoken' }, t('Actions')),
      allowsGrid(view)
      && iconButton(otherLayout, isGrid ? t('Show as list') : t('Show as grid'), view.title, onSwitchLayout),
    ]),
  ];
}

export const noteOf = (item, view) => (item.mount ? mountNote(item) : view.column.text(item));

export function itemRow(item, view, { isGrid, onSelect, onMenu }) {
  const note = noteOf(item, view);
  const changed = item.ChangedAt ?? item.ModifiedAt;
  const menuButton = iconButton('more', t('Actions'), item.Name, () => onMenu(menuButton));
  menuButton.ariaHasPopup = 'menu';
  return el('div', { role: 'row', draggable: !view.isTrash && !touchScreen.matches && mayMove(item) && 'true' },
    cell('pick', checkbox(t('Select: {name}', { name: item.Name }), onSelect)),
    nameCell(item, view.isTrash ? item.Count > 1 && trashHash(item) : hashOf(item), isGrid),
    cell('note', note ? [...notePictures(item, view.column), el('span', { title: note }, note)] : null),
    cell('size', view.isTrash ? deleter(item) : item.Size >= 0 && bytes(item.Size)),
    cell('changed', changed && el('time', { datetime: changed }, date(changed))),
    cell('actions', view.isTrash
      ? button(t('Restore'), () => restore([item]), '', item.Name)
      : mayShare(item) && iconButton('link', t('Share'), item.Name, () => share(item)),
      item.mount?.State !== 'restricted' && menuButton));
}

/** The avatars of the people that the note names, or else its icon. */
function notePictures(item, column) {
  const people = item.mount ? mountPeople(item) : [...new Set(column.people?.(item))];
  const picture = item.mount ? mountIcon(item) : column.icon?.(item);
  return people.length > 0 ? people.slice(0, MOST_FACES).map(faceTile) : [picture && icon(picture)];
}

function deleter({ DeletedBy }) {
  if (DeletedBy?.startsWith('link ')) {
    return el('span', {}, t('Someone with a link'));
  }
  return DeletedBy && person(displayName(DeletedBy));
}

/** `stored` is the item that already has the name of the upload, if there is one. */
export function uploadRow({ key, upload, stored }, onCancel) {
  return el('div', { role: 'row' }, cell('pick'), nameCell({ Name: upload.name, Path: key }, stored && hashOf(stored)),
    cell('progress', el('progress', { 'aria-label': upload.name }), el('span')),
    cell('actions', iconButton('remove', t('Cancel upload'), upload.name, onCancel)));
}

export function showProgress(row, { sent, size, status, cancel }) {
  row.querySelector('button').hidden = !cancel;
  row.querySelector('progress').value = sent / (size || 1);
  row.querySelector('progress + span').textContent = status;
}

function hashOf(item) {
  if (item.mount) {
    return mountHash(item);
  }
  return isFolder(item) ? folderHash(item) : may('read', item) && previewHash(item);
}

function nameCell(item, href, isGrid = false) {
  const tile = tileOf(item);
  const thumbnail = href && !isFolder(item) && thumbnailUrl(item, isGrid ? GRID_THUMBNAIL : LIST_THUMBNAIL);
  if (thumbnail) {
    showThumbnail(tile, item, thumbnail);
  }
  return el('div', { role: 'rowheader', 'data-column': 'name' }, tile,
    el(href ? 'a' : 'span', {
      class: 'file-name',
      href,
      title: item.Name,
      draggable: 'false',
      'aria-description': isFolder(item) && t('Folder'),
    }, item.Name), item.Passage && passage(item.Passage), isFavourite(item) && mark('star', t('Favourite')),
    protectionOf(item) && mark('shield', protectionOf(item)), item.Lock && lockSign(item.Lock));
}

const lockSign = (lock) =>
  el('span', { class: 'lock-sign', role: 'img', title: lockText(lock), 'aria-label': lockText(lock) }, icon('lock'),
    el('span', {}, `${holderOf(lock)} · ${date(lock.Since)}`));

const mark = (picture, label) =>
  el('span', { class: `row-mark ${picture}-mark`, role: 'img', title: label, 'aria-label': label }, icon(picture));
