// Asks what to do with an upload that has met another file. One question is open at a time.

import { displayName, learnNames } from '../display-names.js';
import { el } from '../dom.js';
import { isInTheWay, lockText } from '../file-lock.js';
import { dayAndTime } from '../format.js';
import { button, openDialog, option } from '../forms.js';
import { t } from '../language.js';

/** @import { Conflict } from './file-upload.js' */

/** @typedef {'replace' | 'both' | 'skip'} Choice */

let lastQuestion = Promise.resolve(null);

/** The questions about files that were chosen together. One answer can hold for all of them. */
export class Questions {
  #options;
  /** @type {{choice: Choice, conflict: Conflict}[]} */
  #forAll = [];

  /**
   * `me` is the name of the signed-in account.
   * @param {{isMany?: boolean, mayKeepBoth?: boolean, skipLabel?: string, me?: string}} options
   */
  constructor(options) {
    this.#options = options;
  }

  /**
   * Resolves with false if the file is skipped. Otherwise the upload can run again.
   * @param {Conflict} conflict
   * @param {string} name
   */
  async settle(conflict, name) {
    lastQuestion = lastQuestion.then(() =>
      this.#forAll.find((answer) => covers(answer, conflict))?.choice ?? this.#ask(conflict, name)
    );
    const choice = await lastQuestion;
    const { upload, other } = conflict;
    ({ replace: () => upload.replace(other), both: () => upload.keepBoth(), skip: () => upload.cancel() })[choice]();
    return choice !== 'skip';
  }

  /** Closing the dialog skips the file. */
  async #ask(conflict, name) {
    const { isMany, mayKeepBoth = true, skipLabel = t('Skip'), me } = this.#options;
    const { other, mayReplace } = conflict;
    await learnNames([other.ModifiedBy, other.Lock?.Account]);
    const dialog = openDialog(
      mayReplace ? t('Replace “{name}”?', { name }) : t('“{name}” cannot be replaced', { name }),
    );
    const forAll = option(
      mayReplace
        ? t('Do the same for all files that are already there')
        : t('Do the same for all files that cannot be replaced'),
      { type: 'checkbox' },
    );
    /** @type {Choice} */
    let choice = 'skip';
    const answer = (label, chosen, kind) =>
      button(label, ({ detail: clicks }) => {
        if (clicks < 2) { // the second half of a double click belongs to the previous question
          choice = chosen;
          dialog.close();
        }
      }, kind);
    dialog.show(
      el('p', {}, conflict.isChangedAgain && [t('The file has changed in the meantime.'), ' '], lastChange(other, me)),
      el('p', { class: 'soft' }, outlook(conflict),
        mayKeepBoth && [' ', t('If you keep both, yours gets a number in its name.')]),
      isMany && forAll,
      el('div', { class: 'buttons' }, answer(skipLabel, 'skip', 'quiet'),
        mayReplace && answer(t('Replace'), 'replace', mayKeepBoth ? '' : 'primary'),
        mayKeepBoth && answer(t('Keep both'), 'both', 'primary')),
    );
    await dialog.closed;
    if (forAll.control.checked) {
      this.#forAll.push({ choice, conflict });
    }
    return choice;
  }
}

/** "Replace all" does not cover a change that was made after its question. */
function covers({ choice, conflict: asked }, conflict) {
  return choice === 'replace'
    ? conflict.mayReplace && !conflict.isChangedAgain && Date.parse(conflict.other.StoredAt) < asked.foundBy
    : asked.mayReplace || !conflict.mayReplace;
}

/** The visitor of a link is not told who has changed a file. */
function lastChange({ ModifiedBy, SentBy, StoredAt }, me) {
  const time = dayAndTime(StoredAt);
  if (!ModifiedBy) {
    return t('The file that is already there was changed {time}.', { time });
  }
  if (ModifiedBy.startsWith('link ')) {
    return SentBy
      ? t('“{name}”, a visitor of a link, changed this file {time}.', { name: SentBy, time })
      : t('A visitor of a link changed this file {time}.', { time });
  }
  return ModifiedBy === me
    ? t('You changed this file {time}.', { time })
    : t('{name} changed this file {time}.', { name: displayName(ModifiedBy), time });
}

function outlook({ other, mayReplace, isLocked }) {
  if (mayReplace) {
    return t('If you replace it, it stays as an earlier version.');
  }
  if (isLocked) {
    return isInTheWay(other.Lock) ? `${lockText(other.Lock)}.` : t('It is locked.');
  }
  return t('You may not change it.');
}
