// Asks for a typed confirmation before a destructive action.

const dialog = /** @type {HTMLDialogElement} */ (document.getElementById('confirm'));
const input = /** @type {HTMLInputElement} */ (document.getElementById('confirm-input'));
const yes = /** @type {HTMLButtonElement} */ (document.getElementById('confirm-yes'));
let expected = '';

input.addEventListener('input', () => {
  yes.disabled = input.value.trim().toLowerCase() !== expected;
});
document.getElementById('confirm-no').addEventListener('click', () => dialog.close('no'));
document.getElementById('confirm-form').addEventListener('submit', (event) => {
  event.preventDefault();
  dialog.close('yes');
});

/**
 * Opens the dialog. Resolves with true if the user types the word (case-insensitive) and confirms.
 * @param {{title: string, text: string, word: string, button: string}} question
 * @returns {Promise<boolean>}
 */
export function confirmByTyping({ title, text, word, button }) {
  document.getElementById('confirm-title').textContent = title;
  document.getElementById('confirm-text').textContent = text;
  document.getElementById('confirm-label').textContent = `Type ${word} to confirm`;
  yes.textContent = button;
  yes.disabled = true;
  input.value = '';
  expected = word.toLowerCase();
  dialog.returnValue = 'no';
  dialog.showModal();
  input.focus();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => resolve(dialog.returnValue === 'yes'), { once: true });
  });
}
