// The actions that open the editor.

import { el } from '../../shared/dom.js';
import { t } from '../../shared/language.js';
import { isText } from '../../shared/preview/kinds.js';
import { may } from '../account.js';
import { childOf } from '../api.js';
import { announceChange } from '../changes.js';
import { askName } from '../name-dialog.js';
import { createEmpty } from './text-file.js';

let editor = null;

export const mayEdit = (item) =>
  item.Kind === 'file' && !item.at && isText(item) && may('read', item)
  && may('change', item);

/** Opens the editor, or says why the file cannot be edited. Resolves when that dialog is closed. */
export async function edit(item) {
  const { Editor } = await import('./editor.js');
  editor = new Editor(item);
  await editor.closed;
  editor = null;
  announceChange(item);
}

/** Shows the lock that the file of the editor has among the `items` of its folder. */
export const updateEditor = (items) => editor?.updateLock(items);

/** Asks for a name, creates an empty file, and opens the editor. */
export async function createTextFile(folder) {
  const notes = [el('p', { class: 'soft' }, t('End the name with .md for Markdown.'))];
  const created = await askName({ title: t('New text file'), label: t('Create'), notes }, async (name) => {
    const Name = isText({ Name: name, MediaType: '' }) ? name : `${name}.txt`;
    const file = { ...childOf(folder, Name), Name };
    await createEmpty(file);
    return file;
  });
  if (created) {
    await edit(created);
  }
}
