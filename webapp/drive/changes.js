// Changes files and folders, and says what happened. Changes that can be undone are made without confirmation.

import { openShareDialog } from './share-dialog.js';
import { isFolder } from '../shared/shares.js';
import { el } from '../shared/dom.js';
import { count, plural, sentence } from '../shared/format.js';
import { button, confirmAction, form, openDialog, submit } from '../shared/forms.js';
import { helpFor } from '../shared/help.js';
import { ObjectLocked } from '../shared/http.js';
import { numbered } from '../shared/names.js';
import { poll } from '../shared/poll.js';
import { toast } from '../shared/toast.js';
import { account, isReceived, isSame, titleOf } from './account.js';
import { keyInParent, parentOf } from './address.js';
import * as api from './api.js';
import { setFavourite } from './favourites.js';
import { declineMount, placeMount } from './mounts.js';
import { moveWarning, publicWarning } from './move-warning.js';
import { askName, askNewFolder } from './name-dialog.js';
import { pickFolder } from './picker.js';
import { membersOf } from './trash-groups.js';

const MOST_COPIES = 100; // numbered names that a copy or a restore tries
const PROGRESS_INTERVAL = 700; // ms
const REASONS = {
  401: 'You are signed out. Reload the page to sign in.',
  403: 'You are not allowed to do this.',
  404: 'It is no longer there.',
  409: 'The folder already has something with this name. Rename that first.',
};

const describe = (rows, items = membersOf(rows)) => (items.length === 1
  ? `“${titleOf(items[0])}”`
  : plural(items.length, 'item'));
const numberedName = (item, number) => (isFolder(item) ? `${item.Name} (${number})` : numbered(item.Name, number));
const into = (folder, item, name = item.Name) => api.childOf(folder, name, isFolder(item));

/** Makes the page load its view again. The item `focus` then gets the focus. */
export const announceChange = (focus) =>
  dispatchEvent(new CustomEvent('fileschange', { detail: focus && keyInParent(focus) }));

export async function createFolder(parent) {
  announceChange(await askNewFolder(parent));
}

export async function share({ Space, Path }) {
  await openShareDialog({ Space, Path });
  announceChange();
}

export async function rename(item) {
  const notes = moveWarning([item], parentOf(item));
  announceChange(
    await askName({ title: `Rename ${describe([item])}`, label: 'Rename', name: item.Name, notes },
      (name) => api.move(item, into(parentOf(item), item, name))),
  );
}

export async function move(items) {
  const warningFor = (target) => moveWarning(items, target);
  const folder = await pickFolder({
    title: `Move ${describe(items)}`,
    label: 'Move here',
    items,
    warningFor,
    isAllowed: (target) => !items.some((item) => isSame(parentOf(item), target)),
  });
  if (folder) {
    await moveInto(items, folder);
  }
}

/** Moves items that were dragged onto a folder. Asks first if the move has effects that Undo would not reverse. */
export function moveDropped(items, folder) {
  const warnings = moveWarning(items, folder);
  if (warnings.length === 0) {
    moveInto(items, folder);
    return;
  }
  const dialog = openDialog(`Move ${describe(items)} to ${describe([folder])}?`);
  dialog.show(form([publicWarning(folder), ...warnings], [button('Cancel', dialog.close), submit('Move')], () => {
    dialog.close();
    moveInto(items, folder);
  }));
}

function moveInto(items, folder) {
  const moveBack = (moved) => changeEach(moved, (item) => api.move(into(folder, item), item), 'moved back');
  return changeEach(items, (item) => api.move(item, into(folder, item)), `moved to ${describe([folder])}`,
    items.every((item) => item.Space === folder.Space) && moveBack);
}

/** The files of the group or share stay as they are. The name of one whose access has ended becomes free. */
export function decline(items) {
  const isReversible = items.every(({ mount }) => mount.State === 'shown');
  return changeEach(items, declineMount, 'removed from your files', isReversible && takeBack);
}

export const takeBack = (items) => changeEach(items, (item) => placeMount(item), 'added to your files', decline);

export const addFavourites = (items) => changeEach(items, (item) => setFavourite(item, true), 'added to favourites');

export const removeFavourites = (items) =>
  changeEach(items, (item) => setFavourite(item, false), 'removed from favourites', addFavourites);

export async function copy(items) {
  const folder = await pickFolder({ title: `Copy ${describe(items)}`, label: 'Copy here', items });
  if (folder) {
    const copyItem = (item, report) =>
      toFreeName((from, to) => copyWithProgress(from, to, report), item, folder,
        isSame(parentOf(item), folder) ? 2 : 1);
    await changeEach(items, copyItem, `copied to ${describe([folder])}`);
  }
}

/** The copy of a folder grows while the server works, so its number of files is the progress. */
function copyWithProgress(item, to, report) {
  const countFiles = async () => {
    const done = Math.min((await api.info(to)).Files, item.Files);
    report({
      text: `Copying ${describe([item])}… ${count(done)} of ${plural(item.Files, 'file')}`,
      done,
      total: item.Files,
    });
  };
  const stop = item.Files > 0 ? poll(countFiles, PROGRESS_INTERVAL, () => {}) : null;
  return api.copy(item, to).finally(stop);
}

export function trash(items) {
  if (items.some(isReceived)) {
    confirmChange(`Delete ${describe(items)}?`, 'Only the owner can restore what you delete here.', 'Delete',
      () => changeEach(items, api.trash, 'moved to the owner’s trash'));
  } else {
    changeEach(items, api.trash, 'moved to the trash', undoTrash);
  }
}

/** Restores folders before the files that were in them, which would otherwise create these folders anew. */
export async function restore(rows) {
  const taken = [];
  const restoreRow = async (row) => {
    const left = await (row.members ? restoreGroup(row) : restoreItem(row));
    left.forEach((item) => taken.push(item));
    const numbers = new Set(left.map((item) => item.Number));
    return membersOf([row]).filter((item) => !numbers.has(item.Number));
  };
  await changeEach(outerFirst(rows), restoreRow, 'restored');
  if (taken.length > 0) {
    offerOtherNames(taken);
  }
}

/** Resolves with the items that stay in the trash, because their names are taken. */
async function restoreGroup(row) {
  const { entries = [] } = await api.restoreGroup(row) > 0 ? await api.listTrash(row.Space) : {};
  const left = new Set(entries.map((entry) => entry.Number));
  return row.members.filter((item) => left.has(item.Number));
}

const restoreItem = (item) =>
  api.restore(item)
    .then(() => [], (failure) => (failure.status === 409 ? [item] : Promise.reject(failure)));

function offerOtherNames(items) {
  const dialog = openDialog(items.length === 1 ? 'The name is taken' : 'Some names are taken');
  const text = `${describe(items)} cannot come back as before, because other files are in the way. You can keep both, `
    + `with a name such as “${numberedName(items[0], 2)}”.`;
  dialog.show(form([el('p', {}, text)], [button('Leave in the trash', dialog.close), submit('Keep both')], () => {
    dialog.close();
    changeEach(items, (item) => toFreeName(api.restore, item, parentOf(item), 2), 'restored under another name');
  }));
}

export const restoreVersion = (file, version) =>
  changeEach([file], () => api.restoreVersion(file, version), 'restored to the earlier version');

export const deleteVersion = (file, version) =>
  confirmAction('Delete this version forever?',
    `${describe([file])} and its other versions stay. You cannot undo this.`, 'Delete version',
    () => api.deleteVersion(file, version).then(() => announceChange()));

export function deleteForever(items) {
  const [{ Space }] = items;
  const warning = Space === account.name
    ? ''
    : `This is the trash of ${describe([{ Space, Path: '' }])}, which other people use too. `;
  confirmChange(`Delete ${describe(items)} forever?`, `${warning}You cannot undo this.`, 'Delete forever',
    () => changeEach(membersOf(items), api.deleteForever, 'deleted forever'));
}

/** Closes the confirmation dialog at once, so that it does not cover the progress of the change. */
function confirmChange(title, text, label, change) {
  confirmAction(title, text, label, () => {
    change();
  });
}

const outerFirst = (items) => items.toSorted((one, other) => one.Path.length - other.Path.length);

function undoTrash(items) {
  const trashOfSpace = new Map();
  return changeEach(outerFirst(items), async (item) => {
    trashOfSpace.set(item.Space, trashOfSpace.get(item.Space) ?? (await api.listTrash(item.Space)).entries);
    const [latest] = trashOfSpace.get(item.Space).filter((entry) => isSame(entry, item))
      .sort((one, other) => Date.parse(other.DeletedAt) - Date.parse(one.DeletedAt));
    if (!latest) {
      throw new Error('It is no longer in the trash.');
    }
    await api.restore(latest);
  }, 'restored');
}

/** Calls `put` with the item and "plan.pdf", "plan (2).pdf" and so on. */
async function toFreeName(put, item, folder, number) {
  try {
    await put(item, into(folder, item, number === 1 ? item.Name : numberedName(item, number)));
  } catch (failure) {
    if (failure.status !== 409 || number === MOST_COPIES) {
      throw failure;
    }
    await toFreeName(put, item, folder, number + 1);
  }
}

/**
 * Changes one item after the other, also after a failure. `change` may resolve with an array of the items that it has
 * changed instead, and may report its own progress as {text, done, total} to its second argument. `undo` gets the
 * items that were changed.
 */
async function changeEach(items, change, outcome, undo = null) {
  const changed = [];
  const failed = [];
  const total = membersOf(items).length;
  let reason;
  let help;
  let current;
  const progress = setInterval(() => showProgress(current.progress), PROGRESS_INTERVAL);
  for (const item of items) {
    const step = {
      progress: total === 1
        ? { text: `Working on ${describe([item])}…` }
        : { text: `Working… ${count(changed.length)} of ${count(total)} done`, done: changed.length, total },
    };
    current = step;
    try {
      const result = await change(item, (own) => Object.assign(step, { progress: own }));
      (Array.isArray(result) ? result : [item]).forEach((one) => changed.push(one));
    } catch (failure) {
      failed.push(item);
      if (!reason) {
        reason = (!(failure instanceof ObjectLocked) && REASONS[failure.status]) || sentence(failure.message);
        help = helpFor(failure);
      }
    }
  }
  clearInterval(progress);
  toast(
    [
      changed.length > 0 && `${describe(changed)} ${outcome}.`,
      failed.length > 0 && `${describe(failed)} could not be ${outcome}. ${reason}`,
    ].filter(Boolean).join(' ')
      || `Nothing was ${outcome}.`,
    { undo: undo && changed.length > 0 ? () => undo(changed) : null, extra: help, stays: failed.length > 0 },
  );
  announceChange();
}

/** Without a total, there is no bar. */
const showProgress = ({ text, done, total }) =>
  toast([text, total && el('progress', { max: total, value: done, 'aria-label': 'Progress' })]);
