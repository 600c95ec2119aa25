// Changes files and folders, and says what happened. Changes that can be undone are made without confirmation.

import { isFolder } from '../shared/shares.js';
import { el } from '../shared/dom.js';
import { list, sentence } from '../shared/format.js';
import { button, cancelButton, confirmAction, form, openDialog, submit } from '../shared/forms.js';
import { helpFor } from '../shared/help.js';
import { t } from '../shared/language.js';
import { numbered } from '../shared/names.js';
import { poll } from '../shared/poll.js';
import { toast, toastFailure } from '../shared/toast.js';
import { account, isReceived, isSame, quoted } from './account.js';
import { keyInParent, parentOf } from './address.js';
import * as api from './api.js';
import { setFavourite } from './favourites.js';
import { declineMount, placeMount } from './mounts.js';
import { moveWarning, publicWarning } from './move-warning.js';
import { askName, askNewFolder } from './name-dialog.js';
import { pickFolder } from './picker.js';
import { reloadView } from './reload.js';
import { countOf, itemOf, itemsOf } from './trash-groups.js';

const MOST_COPIES = 100; // numbered names that a copy or a restore tries
const PROGRESS_INTERVAL = 700; // ms
/** Plainer words for the most common refusals. For all others, the server says more. */
const REASONS = {
  unauthenticated: t('You are signed out. Reload the page to sign in.'),
  forbidden: t('You are not allowed to do this.'),
  'file-not-found': t('It is no longer there.'),
  'file-exists': t('The folder already has something with this name. Rename that first.'),
};

/** What to say of the items that were changed, and of those that were not. */
const OUTCOMES = {
  moved: (folder) => ({
    done: (items) => t('{items} moved to {folder}.', { items, folder }),
    failed: (items) => t('{items} could not be moved to {folder}.', { items, folder }),
  }),
  copied: (folder) => ({
    done: (items) => t('{items} copied to {folder}.', { items, folder }),
    failed: (items) => t('{items} could not be copied to {folder}.', { items, folder }),
  }),
  movedBack: {
    done: (items) => t('{items} moved back.', { items }),
    failed: (items) => t('{items} could not be moved back.', { items }),
  },
  declined: {
    done: (items) => t('{items} removed from your files.', { items }),
    failed: (items) => t('{items} could not be removed from your files.', { items }),
  },
  takenBack: {
    done: (items) => t('{items} added to your files.', { items }),
    failed: (items) => t('{items} could not be added to your files.', { items }),
  },
  marked: {
    done: (items) => t('{items} added to favourites.', { items }),
    failed: (items) => t('{items} could not be added to favourites.', { items }),
  },
  unmarked: {
    done: (items) => t('{items} removed from favourites.', { items }),
    failed: (items) => t('{items} could not be removed from favourites.', { items }),
  },
  trashed: {
    done: (items) => t('{items} moved to the trash.', { items }),
    failed: (items) => t('{items} could not be moved to the trash.', { items }),
  },
  trashedForOwner: {
    done: (items) => t('{items} moved to the owner’s trash.', { items }),
    failed: (items) => t('{items} could not be moved to the owner’s trash.', { items }),
  },
  restored: {
    done: (items) => t('{items} restored.', { items }),
    failed: (items) => t('{items} could not be restored.', { items }),
  },
  restoredAsOther: {
    done: (items) => t('{items} restored under another name.', { items }),
    failed: (items) => t('{items} could not be restored under another name.', { items }),
  },
  versionRestored: {
    done: (items) => t('{items} restored to the earlier version.', { items }),
    failed: (items) => t('{items} could not be restored to the earlier version.', { items }),
  },
  purged: {
    done: (items) => t('{items} deleted forever.', { items }),
    failed: (items) => t('{items} could not be deleted forever.', { items }),
  },
};

/** The name of a single item, or else the number of items. */
const describe = (
  rows,
) => (countOf(rows) === 1 && rows[0].Space
  ? quoted(rows[0])
  : t('{count, plural, one {# item} other {# items}}', { count: countOf(rows) }));
const numberedName = (item, number) => (isFolder(item) ? `${item.Name} (${number})` : numbered(item.Name, number));
const into = (folder, item, name = item.Name) => api.childOf(folder, name, isFolder(item));

/** Makes the page load its view again. The item `focus` then gets the focus. */
export const announceChange = (focus) => reloadView(focus && keyInParent(focus));

export async function createFolder(parent) {
  announceChange(await askNewFolder(parent));
}

export async function share({ Space, Path }) {
  const { openShareDialog } = await import('./share-dialog.js');
  await openShareDialog({ Space, Path });
  announceChange();
}

export async function rename(item) {
  const notes = moveWarning([item], parentOf(item));
  announceChange(
    await askName({ title: t('Rename {name}', { name: quoted(item) }), label: t('Rename'), name: item.Name, notes },
      (name) => api.move(item, into(parentOf(item), item, name))),
  );
}

export async function move(items) {
  const warningFor = (target) => moveWarning(items, target);
  const folder = await pickFolder({
    title: t('Move {items}', { items: describe(items) }),
    label: t('Move here'),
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
  const dialog = openDialog(t('Move {items} to {folder}?', { items: describe(items), folder: quoted(folder) }));
  dialog.show(
    form([publicWarning(folder), ...warnings], [cancelButton(dialog), submit(t('Move'))], () => {
      dialog.close();
      moveInto(items, folder);
    }),
  );
}

function moveInto(items, folder) {
  const moveBack = (moved) => changeEach(moved, (item) => api.move(into(folder, item), item), OUTCOMES.movedBack);
  return changeEach(items, (item) => api.move(item, into(folder, item)), OUTCOMES.moved(quoted(folder)),
    items.every((item) => item.Space === folder.Space) && moveBack);
}

/** The files of the group or share stay as they are. The name of one whose access has ended becomes free. */
export function decline(items) {
  const isReversible = items.every(({ mount }) => mount.State === 'shown');
  return changeEach(items, declineMount, OUTCOMES.declined, isReversible && takeBack);
}

export const takeBack = (items) => changeEach(items, (item) => placeMount(item), OUTCOMES.takenBack, decline);

export const addFavourites = (items) => changeEach(items, (item) => setFavourite(item, true), OUTCOMES.marked);

export const removeFavourites = (items) =>
  changeEach(items, (item) => setFavourite(item, false), OUTCOMES.unmarked, addFavourites);

export async function copy(items) {
  const folder = await pickFolder({
    title: t('Copy {items}', { items: describe(items) }),
    label: t('Copy here'),
    items,
  });
  if (folder) {
    const copyItem = (item, report) =>
      toFreeName((from, to) => copyWithProgress(from, to, report), item, folder,
        isSame(parentOf(item), folder) ? 2 : 1);
    await changeEach(items, copyItem, OUTCOMES.copied(quoted(folder)));
  }
}

/** The copy of a folder grows while the server works, so its number of files is the progress. */
function copyWithProgress(item, to, report) {
  const countFiles = async () => {
    const done = Math.min((await api.info(to)).Files, item.Files);
    report({
      text: t('Copying {name}… {done} of {count, plural, one {# file} other {# files}}', {
        name: quoted(item),
        done,
        count: item.Files,
      }),
      done,
      total: item.Files,
    });
  };
  const stop = item.Files > 0 ? poll(countFiles, PROGRESS_INTERVAL, () => {}) : null;
  return api.copy(item, to).finally(stop);
}

export function trash(items) {
  if (items.some(isReceived)) {
    confirmChange(t('Delete {items}?', { items: describe(items) }),
      t('Only the owner can restore what you delete here.'), t('Delete'),
      () => changeEach(items, api.trash, OUTCOMES.trashedForOwner));
  } else {
    changeEach(items, api.trash, OUTCOMES.trashed, undoTrash);
  }
}

/** Restores folders before the files that were in them, which would otherwise create these folders anew. */
export async function restore(rows) {
  const taken = [];
  const restoreRow = async (row) => {
    const left = await (row.Count > 1 ? restoreGroup(row) : restoreItem(row));
    left.forEach((item) => taken.push(item));
    const Count = countOf([row]) - left.length;
    return Count > 0 ? [left.length === 0 ? row : { Count }] : [];
  };
  await changeEach(outerFirst(rows), restoreRow, OUTCOMES.restored);
  if (taken.length > 0) {
    offerOtherNames(taken);
  }
}

/** Resolves with the items that stay in the trash, because their names are taken. */
const restoreGroup = async (row) => (await api.restoreGroup(row) > 0 ? itemsOf([row]) : []);

const restoreItem = (item) =>
  api.restore(item)
    .then(() => [], (failure) => (failure.problem === 'file-exists' ? [item] : Promise.reject(failure)));

function offerOtherNames(items) {
  const dialog = openDialog(items.length === 1 ? t('The name is taken') : t('Some names are taken'));
  const text = t('{items} cannot come back as before, because other files are in the way. You can keep both, '
    + 'with a name such as “{name}”.', { items: describe(items), name: numberedName(items[0], 2) });
  dialog.show(
    form([el('p', {}, text)], [button(t('Leave in the trash'), dialog.close), submit(t('Keep both'))], () => {
      dialog.close();
      changeEach(items, (item) => toFreeName(api.restore, item, parentOf(item), 2), OUTCOMES.restoredAsOther);
    }),
  );
}

export const restoreVersion = (file, version) =>
  changeEach([file], () => api.restoreVersion(file, version), OUTCOMES.versionRestored);

export const deleteVersion = (file, version) =>
  confirmAction(t('Delete this version forever?'),
    t('{name} and its other versions stay. You cannot undo this.', { name: quoted(file) }), t('Delete version'),
    () => api.deleteVersion(file, version).then(() => announceChange()));

/** Lists the items before it asks, because a group in the trash can grow while the question is open. */
export async function deleteForever(rows) {
  const shared = [...new Set(rows.map(({ Space }) => Space))].filter((Space) => Space !== account.name);
  const warning = shared.length > 0
    && t('This deletes files of {owners}, which other people use too.', {
      owners: list(shared.map((Space) => quoted({ Space, Path: '' }))),
    });
  const items = await itemsOf(rows).catch(toastFailure);
  if (items) {
    confirmPurge(t('Delete {items} forever?', { items: describe(items) }), warning, items);
  }
}

/** Empties the trash of one space, and never that of another. */
export async function emptyTrash(Space) {
  const entries = await api.listTrash(Space).then((all) => all.entries.map(itemOf), toastFailure);
  if (entries) {
    const values = { count: entries.length, owner: quoted({ Space, Path: '' }) };
    const text = Space === account.name
      ? t(
        'This deletes {count, plural, one {# item} other {# items}} from {owner} forever. '
          + 'Deleted files of groups and of other people stay in the trash.',
        values,
      )
      : t(
        'This deletes {count, plural, one {# item} other {# items}} from {owner} forever, '
          + 'also what other people have deleted there.',
        values,
      );
    confirmPurge(t('Empty the trash of {owner}?', values), text, entries);
  }
}

const confirmPurge = (title, text, items) =>
  confirmChange(title, [text, t('You cannot undo this.')].filter(Boolean).join(' '), t('Delete forever'),
    () => changeEach(items, api.deleteForever, OUTCOMES.purged));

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
      throw new Error(t('It is no longer in the trash.'));
    }
    await api.restore(latest);
  }, OUTCOMES.restored);
}

/** Calls `put` with the item and "plan.pdf", "plan (2).pdf" and so on. */
async function toFreeName(put, item, folder, number) {
  try {
    await put(item, into(folder, item, number === 1 ? item.Name : numberedName(item, number)));
  } catch (failure) {
    if (failure.problem !== 'file-exists' || number === MOST_COPIES) {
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
  const total = countOf(items);
  let reason;
  let help;
  let current;
  const progress = setInterval(() => showProgress(current.progress), PROGRESS_INTERVAL);
  for (const item of items) {
    const step = {
      progress: total === 1
        ? { text: t('Working on {name}…', { name: describe([item]) }) }
        : {
          text: t('Working… {done} of {total} done', { done: countOf(changed), total }),
          done: countOf(changed),
          total,
        },
    };
    current = step;
    try {
      const result = await change(item, (own) => Object.assign(step, { progress: own }));
      (Array.isArray(result) ? result : [item]).forEach((one) => changed.push(one));
    } catch (failure) {
      failed.push(item);
      if (!reason) {
        reason = REASONS[failure.problem] ?? sentence(failure.message);
        help = helpFor(failure);
      }
    }
  }
  clearInterval(progress);
  toast(
    [
      changed.length > 0 && outcome.done(describe(changed)),
      failed.length > 0 && `${outcome.failed(describe(failed))} ${reason}`,
    ].filter(Boolean).join(' ')
      || t('Nothing has changed.'),
    { undo: undo && changed.length > 0 ? () => undo(changed) : null, extra: help, stays: failed.length > 0 },
  );
  announceChange();
}

/** Without a total, there is no bar. */
const showProgress = ({ text, done, total }) =>
  toast([text, total && el('progress', { max: total, value: done, 'aria-label': t('Progress') })]);
