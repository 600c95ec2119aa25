// Copies links.

const SHOWN = 2_000; // ms for which a button says "Copied"

/** Copies the text and says so on the button, which keeps its width. */
export async function copyBy(button, text) {
  button.style.minWidth = `${button.offsetWidth}px`;
  button.dataset.label ??= button.textContent;
  if (await copy(text, button)) {
    button.textContent = 'Copied';
    document.getElementById('spoken').textContent = 'Copied';
    setTimeout(() => {
      button.textContent = button.dataset.label;
    }, SHOWN);
  } else {
    prompt('Copy this:', text);
  }
}

/** Whether it worked. A page over plain http from another machine can copy only what is selected. */
async function copy(text, button) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    const focused = document.activeElement;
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
