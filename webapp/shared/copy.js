// Copies links.

import { t } from './language.js';

const SHOWN = 2_000; // ms for which a button says "Copied"

/**
 * Copies the text and says so on the button, which keeps its width.
 * @param {HTMLElement} button
 * @param {string} text
 */
export async function copyWithFeedback(button, text) {
  button.style.minWidth = `${button.offsetWidth}px`;
  button.dataset.label ??= button.textContent;
  if (await copy(text, button)) {
    button.textContent = t('Copied');
    document.getElementById('spoken').textContent = t('Copied');
    setTimeout(() => {
      button.textContent = button.dataset.label;
    }, SHOWN);
  } else {
    prompt(t('Copy this:'), text);
  }
}

/** Copies the text and returns whether it worked. Over plain http, a remote page can copy only a selection. */
async function copy(text, button) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    const focused = /** @type {HTMLElement} */ (document.activeElement);
    const field = document.createElement('textarea');
    field.className = 'spoken';
    field.value = text;
    button.after(field); // outside of an open dialog nothing can be selected
    field.focus({ preventScroll: true });
    field.select();
    const isCopied = document.execCommand('copy');
    field.remove();
    focused?.focus({ preventScroll: true });
    return isCopied;
  }
}
