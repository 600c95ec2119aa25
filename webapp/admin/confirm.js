// Asks for a typed confirmation before a destructive action.

import { VERBATIM, cancelButton, field, form, openDialog, submit } from '../shared/forms.js';
import { el } from './dom.js';

/**
 * Opens the dialog. Resolves with true if the user types the word (case-insensitive) and confirms.
 * @param {{title: string, text: string, word: string, button: string}} question
 * @returns {Promise<boolean>}
 */
export async function confirmByTyping({ title, text, word, button: label }) {
  const dialog = openDialog(title);
  const yes = Object.assign(submit(label, 'danger'), { id: 'confirm-yes', disabled: true });
  const input = ({ target }) => {
    yes.disabled = target.value.trim().toLowerCase() !== word.toLowerCase();
  };
  let isConfirmed = false;
  dialog.show(
    form([el('p', {}, text), field(`Type ${word} to confirm`, { id: 'confirm-input', ...VERBATIM, input })], [
      cancelButton(dialog),
      yes,
    ], () => {
      isConfirmed = true;
      dialog.close();
    }),
  );
  await dialog.closed;
  return isConfirmed;
}
