// Asks for a typed confirmation before a destructive action.

const dialog = document.getElementById('confirm');
const input = document.getElementById('confirm-input');
const yes = document.getElementById('confirm-yes');
let expected = '';

input.addEventListener('input', () => {
  yes.disabled = input.value.trim().toLowerCase() !== expected;
});
document.getElementById('confirm-no').addEventListener('click', () => dialog.close('no'));
document.getElementById('confirm-form').addEventListener('submit', (event) => {
  event.preventDefault();
  dialog.close('yes');
});

/** Opens the dialog. Resolves with true if the user types the word (case-insensitive) and confirms. */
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
