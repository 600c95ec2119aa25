// The dialog that chooses the folder to move or copy to.

import { isFolder } from '../shared/shares.js';
import { el } from '../shared/dom.js';
import { button, cancelButton, errorLine, iconButton, openDialog } from '../shared/forms.js';
import { folderTile, icon } from '../shared/icons.js';
import { t } from '../shared/language.js';
import { account, contains, foldersAbove, takesFiles, titleOf, topFolders } from './account.js';
import { parentOf } from './address.js';
import { canTransfer, listFolder } from './api.js';
import { publicWarning } from './move-warning.js';
import { askNewFolder } from './name-dialog.js';
import { byName } from './sorting.js';

/** @import { Place } from './address.js' */

/**
 * Resolves with a folder outside of `items` that passes `isAllowed`, or with null if the user cancels. `warningFor`
 * returns the elements to show for a folder.
 * @param {{title: string, label: string, items: Place[], isAllowed?: (folder: Place) => boolean,
 *   warningFor?: (folder: Place) => Node[]}} question
 * @returns {Promise<Place | null>}
 */
export function pickFolder({ title, label, items, isAllowed = () => true, warningFor = () => [] }) {
  const dialog = openDialog(title);
  let chosen = null;
  let wanted = null;

  const isReachable = (folder) => items.every((item) => canTransfer(item, folder));
  const choice = (folder) =>
    el('button', { type: 'button', class: 'choose', click: () => showFolder(folder) }, folderTile(),
      el('span', { class: 'named' }, titleOf(folder)), icon('right'));
  const choices = (folders) => {
    const outside = folders.filter((folder) => !items.some((item) => contains(item, folder)));
    return outside.length > 0 ? outside.map(choice) : el('p', { class: 'soft' }, t('There are no folders in here.'));
  };
  const buttons = (folder) =>
    el('div', { class: 'buttons picker-buttons' },
      folder && button(t('New folder'), async () => showFolder(await askNewFolder(folder) ?? folder)),
      cancelButton(dialog),
      el('button', {
        type: 'button',
        class: 'button primary',
        disabled: !folder || !isAllowed(folder),
        click: () => {
          chosen = folder;
          dialog.close();
        },
      }, label));

  function showTop() {
    dialog.show(el('p', { class: 'place' }, t('All files')),
      el('div', { class: 'choices' },
        choices([...topFolders(), ...account.received.filter(isFolder)].filter(takesFiles).filter(isReachable))),
      !topFolders().every(isReachable) && !items.some((item) => item.mount)
        && el('p', { class: 'soft' },
          t('To bring files into or out of an encrypted folder, download and upload them.')), buttons(null));
  }

  async function showFolder(folder) {
    wanted = folder;
    const above = foldersAbove(folder);
    const up = () => (above.length > 0 ? showFolder(above.at(-1)) : showTop());
    const content = await listFolder(folder).then((listing) => choices(listing.items.filter(isFolder).sort(byName)),
      errorLine);
    if (wanted === folder) {
      dialog.show(
        el('p', { class: 'place' }, iconButton('left', t('Back'), t('the folder above'), up),
          [...above, folder].map(titleOf).join(' › ')),
        el('div', { class: 'choices' }, content),
        publicWarning(folder),
        ...warningFor(folder),
        buttons(takesFiles(folder) && folder),
      );
    }
  }

  showFolder([parentOf(items[0]), ...topFolders()].find(takesFiles));
  return dialog.closed.then(() => chosen);
}
