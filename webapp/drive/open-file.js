// Keeps the viewer and the address in step, so that an open file can be bookmarked and Back closes it.

import { t } from '../shared/language.js';
import { toast } from '../shared/toast.js';
import { openViewer } from '../shared/viewer.js';
import { may, mayShare } from './account.js';
import { currentAddress, previewHash } from './address.js';
import { currentFile, fileUrl } from './api.js';
import { share } from './changes.js';
import { isEncrypted } from './crypto/keyring.js';
import { edit, mayEdit } from './editor/actions.js';
import { viewable } from './encrypted.js';
import { listedItems, reveal } from './list.js';

let viewer = null;
let sources = []; // the files of the viewer

/** Shows the locks that the files of the viewer have among the `items` of their folder. */
export function updateViewer(items) {
  if (viewer) {
    const locks = new Map(items.map(({ key, Lock }) => [key, Lock]));
    sources.forEach((file) => Object.assign(file, { Lock: locks.get(file.key) }));
    viewer.showLock();
  }
}

export function closeFile() {
  viewer?.close();
  viewer = null;
}

/** Opens the listed file with this key. `cameFromList` says that the list is the previous step in the history. */
export async function openFile(key, cameFromList) {
  const files = listedItems().filter((item) => item.ETag && may('read', item));
  const { hash } = currentAddress();
  let index = files.findIndex((file) => file.key === key);
  if (index < 0) {
    history.replaceState(null, '', hash);
    toast(t('This file is no longer here. It may have been renamed, moved or deleted.'), { stays: true });
    return;
  }
  sources = files.map((file) => (isEncrypted(file) ? viewable(file) : { ...file, url: fileUrl(file, {}) }));
  const opened = openViewer(sources, index, {
    actionsFor,
    onMove: (next) => {
      index = next;
      history.replaceState(null, '', previewHash(files[index]));
    },
  });
  viewer = opened;
  await opened.closed;
  if (viewer === opened) { // the user closed it, not a change of the address
    viewer = null;
    reveal(files[index].key);
    if (cameFromList) {
      history.back();
    } else {
      history.replaceState(null, '', hash);
    }
  }
}

function actionsFor(file) {
  /** @type {import('../shared/viewer.js').Action[]} */
  const actions = [
    mayEdit(file) && { label: t('Edit'), icon: 'edit', run: () => editAndReload(file) },
    mayShare(file) && { label: t('Share'), icon: 'link', run: () => share(file) },
  ];
  return actions.filter(Boolean);
}

async function editAndReload(file) {
  await edit(file);
  Object.assign(file, await currentFile(file).catch(() => null)); // the preview reports a failure
  viewer?.reload();
}
