// Changes files and folders, and says what happened. Changes that can be undone are made without confirmation.

import { openShareDialog } from './share-dialog.js';
import { isFolder } from '../shared/shares.js';
import { count, plural, sentence } from '../shared/format.js';
import { confirmAction } from '../shared/forms.js';
import { numbered } from '../shared/names.js';
import { toast } from '../shared/toast.js';
import { account, isReceived, isSame, titleOf } from './account.js';
import { keyInParent, parentOf } from './address.js';
import * as api from './api.js';
import { askName, askNewFolder } from './name-dialog.js';
import { pickFolder } from './picker.js';

const MOST_COPIES = 100; // numbered names that a copy tries
const PROGRESS_INTERVAL = 700; // ms
const REASONS = {
  401: 'You are signed out. Reload the page to sign in.',
  403: 'You are not allowed to do this.',
  404: 'It is no longer there.',
  409: 'The folder already has something with this name. Rename that first.',
};

const describe = (items) => (items.length === 1 ? `“${titleOf(items[0])}”` : plural(items.length, 'item'));
const into = (folder, item, name = item.Name) => api.childOf(folder, name, isFolder(item));

/** Makes the page load its view again. The item `focus` then gets the focus. */
const announceChange = (focus) => dispatchEvent(new CustomEvent('fileschange',
  { detail: focus && keyInParent(focus) }));

export async function createFolder(parent) {
  announceChange(await askNewFolder(parent));
}

export async function share({ Space, Path }) {
  await openShareDialog({ Space, Path });
  announceChange();
}

export async function rename(item) {
  announceChange(await askName({ title: `Rename ${describe([item])}`, label: 'Rename', name: item.Name },
    (name) => api.move(item, into(parentOf(item), item, name))));
}

export async function move(items) {
  const warningFor = (target) => items.some((item) => item.Space !== target.Space)
    && 'Links, shares and earlier versions do not move here. They go to the trash with the original.';
  const folder = await pickFolder({ title: `Move ${describe(items)}`, label: 'Move here', items, warningFor,
    isAllowed: (target) => !items.some((item) => isSame(parentOf(item), target)) });
  const moveBack = (moved) => changeEach(moved, (item) => api.move(into(folder, item), item), 'moved back');
  if (folder) {
    await changeEach(items, (item) => api.move(item, into(folder, item)), `moved to ${describe([folder])}`,
      items.every((item) => item.Space === folder.Space) && moveBack);
  }
}

export async function copy(items) {
  const folder = await pickFolder({ title: `Copy ${describe(items)}`, label: 'Copy here', items });
  if (folder) {
    await changeEach(items, (item) => copyToFreeName(item, folder, isSame(parentOf(item), folder) ? 2 : 1),
      `copied to ${describe([folder])}`);
  }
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
export const restore = (items) => changeEach(outerFirst(items), api.restore, 'restored');

export const restoreVersion = (file, version) => changeEach([file], () => api.restoreVersion(file, version),
  'restored to the earlier version');

export const deleteVersion = (file, version) => confirmAction('Delete this version forever?',
  `${describe([file])} and its other versions stay. You cannot undo this.`, 'Delete version',
  () => api.deleteVersion(file, version).then(() => announceChange()));

export function deleteForever(items) {
  const [{ Space }] = items;
  const warning = Space === account.name ? ''
    : `This is the trash of ${describe([{ Space, Path: '' }])}, which other people use too. `;
  confirmChange(`Delete ${describe(items)} forever?`, `${warning}You cannot undo this.`, 'Delete forever',
    () => changeEach(items, api.deleteForever, 'deleted forever'));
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

/** Tries "plan.pdf", "plan (2).pdf" and so on. */
async function copyToFreeName(item, folder, number) {
  const numberedName = isFolder(item) ? `${item.Name} (${number})` : numbered(item.Name, number);
  const name = number === 1 ? item.Name : numberedName;
  try {
    await api.copy(item, into(folder, item, name));
  } catch (failure) {
    if (failure.status !== 409 || number === MOST_COPIES) {
      throw failure;
    }
    await copyToFreeName(item, folder, number + 1);
  }
}

/** Changes one item after the other, also after a failure. `undo` gets the items that were changed. */
async function changeEach(items, change, outcome, undo = null) {
  const changed = [];
  const failed = [];
  let reason;
  const progress = setInterval(() => toast(`Working… ${count(changed.length)} of ${count(items.length)} done`),
    PROGRESS_INTERVAL);
  for (const item of items) {
    try {
      await change(item);
      changed.push(item);
    } catch (failure) {
      failed.push(item);
      reason ??= REASONS[failure.status] ?? sentence(failure.message);
    }
  }
  clearInterval(progress);
  toast([changed.length > 0 && `${describe(changed)} ${outcome}.`,
    failed.length > 0 && `${describe(failed)} could not be ${outcome}. ${reason}`].filter(Boolean).join(' '),
  { undo: undo && changed.length > 0 ? () => undo(changed) : null, stays: failed.length > 0 });
  announceChange();
}
