// The dialog that chooses a file or folder in the spaces of the account.

import { el } from '../page/dom.js';
import { button, iconButton, openDialog } from '../page/forms.js';
import { fileTile, folderTile, icon } from '../page/icons.js';
import { paged } from '../page/parts.js';
import { bytes, sentence } from '../page/format.js';
import { urlOf } from './shares.js';

export const titleOf = (space) => (space.IsGroup ? space.Name : 'My files');

/** Resolves with {Space, Path}, or with null if the dialog is closed without a choice. */
export function pick(spaces) {
  const dialog = openDialog('Choose what to share');
  let chosen = null;
  const choose = (Space, Path) => {
    chosen = { Space, Path };
    dialog.close();
  };
  const showSpaces = () => dialog.show(el('p', { class: 'place' }, 'Your files and those of your groups'),
    el('div', { class: 'choices' }, spaces.map((space) => folderChoice(titleOf(space), () => showFolder(space, [])))));
  const showFolder = async (space, names) => {
    const path = [...names, ''].join('/');
    const choices = el('div', {});
    const choiceOf = ({ Kind, Name, Size }) => (Kind === 'folder'
      ? folderChoice(Name, () => showFolder(space, [...names, Name]))
      : choice(fileTile(Name), Name, el('small', {}, bytes(Size)), () => choose(space.Name, path + Name)));
    const last = await paged(urlOf({ Space: space.Name, Path: path }),
      (entries) => choices.append(...entries.map(choiceOf))).then(
      (more) => (choices.hasChildNodes() ? more : el('p', { class: 'soft' }, 'This folder is empty.')),
      (failure) => el('p', { class: 'error' }, sentence(failure.message)));
    const up = () => (names.length > 0 ? showFolder(space, names.slice(0, -1)) : showSpaces());
    dialog.show(
      el('p', { class: 'place' },
        (names.length > 0 || spaces.length > 1) && iconButton('left', 'Back', 'the folder above', up),
        [titleOf(space), ...names].join(' › ')),
      el('div', { class: 'choices' }, choices, last),
      el('div', { class: 'buttons' }, button(names.length > 0 ? 'Choose this folder' : 'Choose everything here',
        () => choose(space.Name, path),
        names.length > 0 ? 'primary' : '')));
  };
  if (spaces.length > 1) {
    showSpaces();
  } else {
    showFolder(spaces[0], []);
  }
  return dialog.closed.then(() => chosen);
}

const folderChoice = (name, click) => choice(folderTile(), name, icon('right'), click);

const choice = (tile, name, end, click) => el('button', { type: 'button', class: 'choose', click }, tile,
  el('span', { class: 'named' }, name), end);
