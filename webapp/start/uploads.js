// "Your uploads": running uploads, and the links of finished ones, including those of earlier visits.

import { copyWithFeedback } from '../shared/copy.js';
import { reasonOf } from '../shared/transfer/failure.js';
import { add, finished, forget, isSame } from './finished.js';
import { el } from '../shared/dom.js';
import { button, cancelButton, openDialog } from '../shared/forms.js';
import { Cancelled } from '../shared/transfer/gate.js';
import { windowsWarning } from '../shared/names.js';
import { MAX_FILES_IN_LINK, exists, link, remove } from '../shared/object.js';
import { Row } from '../shared/transfer/row.js';
import { toast } from '../shared/toast.js';
import { Upload } from '../shared/transfer/upload.js';
import { bytes, date, until } from '../shared/format.js';
import { t } from '../shared/language.js';

const MAX_CONCURRENT = 3; // a browser opens six connections to a server; the rest is for the page
const DAY = 86_400_000; // ms
const EARLIER = 10; // rows of earlier uploads that show without a click

const list = document.getElementById('upload-rows');
const entries = new Map(); // the entries of finished.js, by row
let queue = [];
let running = 0;
let uploaded = []; // the entries that finished since the page was last idle

/** Whether closing the page now would interrupt an upload. */
export function isUploading() {
  return running > 0 || queue.length > 0;
}

/** Uploads files that are deleted after `days`; never if it is 0. */
export function upload(files, days) {
  const now = Date.now(); // minus 1 ms per file, which keeps their order after a reload
  const uploads = Array.from(files, (file, i) => ({ file, days, at: now - i, row: new Row(file.name, file.size) }));
  list.prepend(...uploads.map(({ row }) => row.root));
  uploads[0]?.row.root.scrollIntoView({ block: 'nearest' });
  uploads.forEach(enqueue);
}

/** Shows the uploads of earlier visits. */
export function showEarlier() {
  const earlier = finished();
  const more = document.getElementById('earlier');
  earlier.slice(0, EARLIER).forEach(showAgain);
  more.hidden = earlier.length <= EARLIER;
  more.textContent = t('Show {count} more', { count: earlier.length - EARLIER });
  more.addEventListener('click', () => {
    more.hidden = true;
    earlier.slice(EARLIER).forEach(showAgain);
  });
}

const copyAll = document.getElementById('copy-all');
copyAll.addEventListener('click', () => {
  const links = [...list.querySelectorAll('a')].filter((link) => link.hasAttribute('href'));
  copyWithFeedback(copyAll, links.map((link) => `${link.textContent}: ${link.href}`).join('\n'));
});

function enqueue(item) {
  item.row.show('queued', t('{size} · in the queue', { size: bytes(item.file.size) }));
  item.row.actions({
    label: t('Cancel'),
    icon: 'remove',
    act: () => {
      queue = queue.filter((other) => other !== item);
      item.row.remove();
    },
  });
  queue.push(item);
  advance();
}

function advance() {
  while (running < MAX_CONCURRENT && queue.length > 0) {
    run(queue.shift());
  }
}

async function run(item) {
  const { file, days, at, row } = item;
  running++;
  const sending = new Upload(file, ({ done, waiting }) => row.advance(done, waiting),
    days ? { lifetime: `P${days}D` } : {});
  row.run(sending);
  try {
    const id = (await sending.run()).object.split('/').at(-1);
    const entry = { id, name: file.name, size: file.size, at, endsAt: endOf(id, days) };
    rowsOf((other) => isSame(other, entry)).forEach(drop);
    add(entry);
    showLink(row, entry);
    row.announce(t('uploaded'));
    uploaded.push(entry);
  } catch (failure) {
    if (!(failure instanceof Cancelled)) {
      row.end('failed', reasonOf(failure));
      row.actions({ label: t('Try again'), act: () => enqueue(item) }, row.removeAction);
    }
  }
  running--;
  advance();
  if (!isUploading() && uploaded.length > 0) {
    showResult(uploaded.sort((one, other) => other.at - one.at).map(({ id }) => id));
    uploaded = [];
  }
}

function showResult(ids) {
  const isAlbum = ids.length > 1 && ids.length <= MAX_FILES_IN_LINK;
  const copy = ({ currentTarget }) => copyWithFeedback(currentTarget, link(ids.join(',')));
  toast(t('{count, plural, one {# file} other {# files}} uploaded.', { count: ids.length }), {
    extra: isAlbum && button(t('Copy as one link'), copy, 'quiet'),
    stays: isAlbum,
  });
}

/** The expiry time of a new upload, or null. If the same bytes were uploaded before, the latest expiry applies. */
function endOf(id, days) {
  const earlier = finished().filter((entry) => entry.id === id).map(({ endsAt }) => endsAt);
  return days && earlier.every(Boolean) ? Math.max(Date.now() + days * DAY, ...earlier) : null;
}

function showLink(row, entry) {
  const address = link(entry.id);
  entries.set(row, entry);
  row.link(address);
  row.warn(windowsWarning(entry.name));
  const end = until(entry.endsAt) ?? t('until deleted');
  const start = t('uploaded {date}', { date: date(entry.at) });
  row.show('done', `${end} · ${bytes(entry.size)}`, ` · ${start} · ${address.replace(/^https?:\/\//, '')}`);
  row.actions({ label: t('Copy link'), act: ({ currentTarget }) => copyWithFeedback(currentTarget, address) }, {
    label: t('Delete'),
    icon: 'delete',
    act: () => confirmDelete(row, entry),
  });
}

async function showAgain(entry) {
  const row = new Row(entry.name, entry.size);
  list.append(row.root);
  showLink(row, entry);
  if (!await exists(entry.id)) {
    row.link(null);
    row.show('gone', t('Deleted: the file is no longer on the server'));
    row.actions({ label: t('Remove from list'), icon: 'remove', act: () => drop(row) });
  }
}

/** Asks whether to delete the file or only its row. */
function confirmDelete(row, entry) {
  const dialog = openDialog(t('Delete {name}?', { name: entry.name }));
  const answer = (label, act, kind) =>
    button(label, () => {
      dialog.close();
      act();
    }, kind);
  dialog.show(el('p', {}, t('Your upload is deleted. Its link stops working, unless others uploaded the same file. '
    + 'You cannot undo this.')),
    el('div', { class: 'buttons' }, answer(t('Keep file, remove from list'), () => drop(row), 'quiet first'),
      cancelButton(dialog), answer(t('Delete'), () => erase(row, entry), 'danger')));
}

async function erase(row, entry) {
  try {
    await remove(entry.id);
    row.announce(t('deleted'));
    rowsOf((other) => other.id === entry.id).forEach(drop);
  } catch (failure) {
    row.end('failed', [t('Not deleted.'), failure.message].join(' '));
  }
}

function rowsOf(isWanted) {
  return [...entries.keys()].filter((row) => isWanted(entries.get(row)));
}

/** Removes an upload from the list, also on the next visit. */
function drop(row) {
  forget(entries.get(row));
  entries.delete(row);
  row.remove();
}
