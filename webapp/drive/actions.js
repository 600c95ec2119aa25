// What can be done with files and folders. Menus, the selection bar and keys offer the same actions in the same order.

import { isFolder } from '../shared/shares.js';
import { el } from '../shared/dom.js';
import { t } from '../shared/language.js';
import { toastFailure } from '../shared/toast.js';
import { foldersAbove, isSame, may, mayMove, mayPurge, mayRewind, mayShare, quoted } from './account.js';
import { openActivity } from './activity.js';
import { hashInParent, parentOf, trashHash } from './address.js';
import { downloadUrl } from './api.js';
import { addFavourites, copy, decline, deleteForever, move, removeFavourites, rename, restore, share, takeBack,
  trash } from './changes.js';
import { isEncrypted } from './crypto/keyring.js';
import { openDetails } from './details.js';
import { edit, mayEdit } from './editor/actions.js';
import { saveDecrypted } from './encrypted.js';
import { isFavourite, mayMark } from './favourites.js';
import { lockAction } from './locking.js';
import { isDeclined } from './mounts.js';
import { programActions } from './office-programs.js';
import { managesRestricted, mayRestrict, restrict, showMembers, topOf, unrestrict } from './restrict.js';
import { openRewind } from './rewind/dialog.js';

/** @typedef {import('../shared/viewer.js').Action & {shortcut?: string, isMenuOnly?: boolean}} Action */

/**
 * Returns groups of actions for one or more items of a view. Among files, a mount is only moved along.
 * @returns {Action[][]}
 */
export function actionsFor(selected, view) {
  const items = selected.filter((item) => !item.mount);
  if (items.length === 0) {
    return mountActions(selected);
  }
  if (view.isTrash) {
    return offered([[
      { label: t('Restore'), icon: 'restore', run: () => restore(items) },
      view.isWhole && items.length === 1 && items[0].Space !== view.space && {
        label: t('Show only the trash of {name}', { name: quoted({ Space: items[0].Space, Path: '' }) }),
        icon: 'people',
        isMenuOnly: true,
        run: () => location.assign(trashHash({ Space: items[0].Space })),
      },
      items.every(mayPurge)
      && { label: t('Delete forever'), icon: 'delete', shortcut: 'Delete', run: () => deleteForever(items) },
    ]]);
  }
  const [first] = items;
  const isOne = selected.length === 1;
  /** @type {Action | false} */
  const rewind = isOne && isFolder(first) && mayRewind(first)
    && { label: t('Rewind'), icon: 'rewind', isMenuOnly: true, run: () => openRewind(first, first.at) };
  if (view.past) {
    return offered([[
      !items.some(isFolder) && { label: t('Download'), icon: 'download', run: () => saveEach(items) },
      rewind,
    ]]);
  }
  const allow = (right) => items.every((item) => item.Path !== '' && may(right, item));
  const isOneDownload = items.every((item) => may('read', item) && isSame(parentOf(item), parentOf(first)));
  const save = isEncrypted(first) ? !items.some(isFolder) && saveEach : download; // only the server makes zips
  return offered([[
    ...isOne ? programActions(first) : [],
    isOneDownload && save && { label: t('Download'), icon: 'download', run: () => save(items) },
    isOne && mayShare(first) && { label: t('Share'), icon: 'link', run: () => share(first) },
    isOne && mayRestrict(first)
    && { label: t('Restrict access'), icon: 'lock', isMenuOnly: true, run: () => restrict(first) },
    items.every(mayMark) && favouriteAction(items),
    isOne && !view.folder && foldersAbove(first).length > 0
    && {
      label: t('Show in folder'),
      icon: 'folder',
      isMenuOnly: true,
      run: () => location.assign(hashInParent(first)),
    },
  ], [
    isOne && mayEdit(first) && { label: t('Edit'), icon: 'edit', isMenuOnly: true, run: () => edit(first) },
    isOne && lockAction(first),
    isOne && allow('change') && { label: t('Rename'), icon: 'pen', shortcut: 'F2', run: () => rename(first) },
    selected.every(mayMove) && { label: t('Move'), icon: 'move', run: () => move(selected) },
    allow('read') && { label: t('Copy'), icon: 'copy', run: () => copy(items) },
    isOne
    && {
      label: first.Kind === 'file' ? t('Details and versions') : t('Details'),
      icon: 'info',
      isMenuOnly: true,
      run: () => openDetails(first),
    },
    isOne && may('see', first)
    && { label: t('Activity'), icon: 'clock', isMenuOnly: true, run: () => openActivity(first) },
    rewind,
  ], [
    allow('delete') && { label: t('Delete'), icon: 'delete', shortcut: 'Delete', run: () => trash(items) },
  ]]);
}

function mountActions(items) {
  if (items.some(isDeclined)) {
    return offered([[
      items.every(isDeclined) && { label: t('Add to my files'), icon: 'restore', run: () => takeBack(items) },
    ]]);
  }
  const mayChange = items.every((item) => mayMove(item) && item.mount.State === 'shown');
  const isManaged = items.length === 1 && managesRestricted(items[0]);
  return offered([[
    isManaged
    && { label: t('Change members'), icon: 'people', isMenuOnly: true, run: () => showMembers(topOf(items[0]).Space) },
    isManaged
    && { label: t('Open to the whole group again'), icon: 'eye', isMenuOnly: true, run: () => unrestrict(items[0]) },
  ], [
    mayChange && items.length === 1
    && { label: t('Rename'), icon: 'pen', shortcut: 'F2', run: () => rename(items[0]) },
    mayChange && { label: t('Move'), icon: 'move', run: () => move(items) },
  ], [
    items.every(({ mount }) => mount.Kind !== 'restricted')
    && { label: t('Remove from my files'), icon: 'remove', shortcut: 'Delete', run: () => decline(items) },
  ]]);
}

/** @param {(Action | false)[][]} groups */
const offered = (groups) => groups.map((group) => /** @type {Action[]} */ (group.filter(Boolean)));

/** @returns {Action} */
const favouriteAction = (items) => ({
  icon: 'star',
  isMenuOnly: true,
  ...items.every(isFavourite)
    ? { label: t('Remove from favourites'), run: () => removeFavourites(items) }
    : { label: t('Add to favourites'), run: () => addFavourites(items) },
});

async function saveEach(files) {
  for (const file of files) {
    await (isEncrypted(file) ? saveDecrypted(file) : download([file]));
  }
}

async function download(items) {
  try {
    el('a', { href: await downloadUrl(items), download: true }).click();
  } catch (failure) {
    toastFailure(failure, t('The download could not be started.'));
  }
}
