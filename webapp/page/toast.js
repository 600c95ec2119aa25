// Says what has just happened, at the bottom of the page.

import { el } from '../page/dom.js';
import { button, iconButton } from '../page/forms.js';

const SHOWN = 15_000; // ms
const element = document.getElementById('toast');
let timer;
let undoAction = null;

/** Shows the text, and a button for `undo`. A message that `stays` does not go away by itself. */
export function toast(text, { undo = null, stays = false } = {}) {
  clearTimeout(timer);
  undoAction = undo;
  element.replaceChildren(el('div', {}, el('p', {}, text), undo && button('Undo', undoLast, 'quiet'),
    iconButton('remove', 'Close', 'message', hide)));
  timer = stays ? null : setTimeout(hideUnlessInUse, SHOWN);
}

/** Undoes the action whose message is shown, if that is possible. */
export function undoLast() {
  const undo = undoAction;
  hide();
  undo?.();
}

function hideUnlessInUse() {
  if (!element.matches(':hover, :focus-within')) {
    hide();
  }
}

function hide() {
  undoAction = null;
  element.replaceChildren();
}
