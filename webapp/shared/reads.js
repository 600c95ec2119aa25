// The dialogs that show what a device, key or link has read. A page that uses them links page.css and parts.css.

import { readerName } from './devices.js';
import { placeOf } from './display-names.js';
import { el } from './dom.js';
import { dayAndTime, ipAddress } from './format.js';
import { button, doneButton, errorLine, iconButton, openDialog } from './forms.js';
import { drive, send } from './http.js';
import { fileTile, iconTile } from './icons.js';
import { rich, t } from './language.js';
import { paged, row } from './parts.js';

const NOTHING = t('No download or preview is on record.');

/** The button that shows what a device, key or browser of the person has read. */
export const readsButton = (id, name) =>
  iconButton('eye', t('What it read'), name, () => openReads(t('What “{name}” read', { name }), `credentials/${id}`));

/** The button that shows what was read through a link. */
export const visitsButton = (id, name) =>
  iconButton('eye', t('Visits'), name, () => openReads(t('Visits of the link to “{name}”', { name }), `links/${id}`));

/** The button that lists all devices, keys and browsers that have read files, also those that have ended. */
export const readersButton = () =>
  button(t('See what they read'),
    () =>
      openList(t('Devices, keys and browsers that read files'), t('This includes those that are no longer connected.'),
        async (list) => list.append(...(await send('GET', drive('reads/credentials'))).map(readerRow))));

function openReads(title, route) {
  openList(title, t('Downloads and previews, the newest first. A file is listed once for each hour and address.'),
    (list) => paged(drive(`reads/${route}`), (reads) => list.append(...reads.map(readRow))));
}

/** `fill` adds the rows to the list, and may return a button that adds more. */
async function openList(title, about, fill) {
  const dialog = openDialog(title);
  const list = el('ul', { class: 'rows reads' });
  try {
    const more = await fill(list);
    dialog.show(el('p', { class: 'soft' }, list.hasChildNodes() ? about : NOTHING), list, more, doneButton(dialog));
  } catch (failure) {
    dialog.show(errorLine(failure), doneButton(dialog));
  }
  list.closest('dialog')?.querySelector('button').focus(); // at the top of a long list
}

function readRow({ At, Space, Path, Client }) {
  const names = placeOf({ Space, Path }).split('/');
  return row({
    tile: fileTile(Path),
    name: el('bdi', {}, names.pop()),
    about: rich('In {folder} · {time} · from {address}', {
      folder: el('bdi', {}, names.join('/')),
      time: dayAndTime(At),
      address: ipAddress(Client),
    }),
  });
}

function readerRow({ Id, Name, ReadAt, HasEnded }) {
  const name = readerName(Name);
  return row({
    tile: iconTile('screen'),
    name: [el('bdi', {}, name), ' ', HasEnded && el('span', { class: 'badge' }, t('Disconnected'))],
    about: t('Last read {time}', { time: dayAndTime(ReadAt) }),
  }, readsButton(Id, name));
}
