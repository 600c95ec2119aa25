// The dialogs that show what a device, key or link has read. A page that uses them links page.css and parts.css.

import { readerName } from './devices.js';
import { placeOf } from './display-names.js';
import { el } from './dom.js';
import { dayAndTime, sentence } from './format.js';
import { button, doneButton, iconButton, openDialog } from './forms.js';
import { drive, send } from './http.js';
import { fileTile, iconTile } from './icons.js';
import { paged, row } from './parts.js';

const NOTHING = 'No download or preview is on record.';

/** The button that shows what a device, key or browser of the person has read. */
export const readsButton = (id, name) =>
  iconButton('eye', 'What it read', name, () => openReads(`What “${name}” read`, `credentials/${id}`));

/** The button that shows what was read through a link. */
export const visitsButton = (id, name) =>
  iconButton('eye', 'Visits', name, () => openReads(`Visits of the link to “${name}”`, `links/${id}`));

/** The button that lists all devices, keys and browsers that have read files, also those that have ended. */
export const readersButton = () =>
  button('See what they read',
    () =>
      openList('Devices, keys and browsers that read files', 'This includes those that are no longer connected.',
        async (list) => list.append(...(await send('GET', drive('reads/credentials'))).map(readerRow))));

function openReads(title, route) {
  openList(title, 'Downloads and previews, the newest first. A file is listed once for each hour and address.',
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
    dialog.show(el('p', { class: 'error', role: 'alert' }, sentence(failure.message)), doneButton(dialog));
  }
  list.closest('dialog')?.querySelector('button').focus(); // at the top of a long list
}

function readRow({ At, Space, Path, Client }) {
  const names = placeOf({ Space, Path }).split('/');
  return row({
    tile: fileTile(Path),
    name: el('bdi', {}, names.pop()),
    about: ['In ', el('bdi', {}, names.join('/')), ` · ${dayAndTime(At)} · from ${Client.replace(/\/32$/, '')}`],
  });
}

function readerRow({ Id, Name, ReadAt, HasEnded }) {
  const name = readerName(Name);
  return row({
    tile: iconTile('screen'),
    name: [el('bdi', {}, name), ' ', HasEnded && el('span', { class: 'badge' }, 'Disconnected')],
    about: `Last read ${dayAndTime(ReadAt)}`,
  }, readsButton(Id, name));
}
