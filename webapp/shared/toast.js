// Says what has just happened, in the element #toast.

import { el } from './dom.js';
import { sentence } from './format.js';
import { button, iconButton } from './forms.js';
import { t } from './language.js';

const SHOWN = 15_000; // ms
const element = document.getElementById('toast');
let timer;
let undoAction = null;

/**
 * Shows the text, a button for `undo`, and the element `extra`. A message that `stays` does not go away by itself.
 * @param {import('./dom.js').Content} text
 * @param {{undo?: (() => unknown) | null, extra?: Node | false | null, stays?: boolean}} [options]
 */
export function toast(text, { undo = null, extra = null, stays = false } = {}) {
  clearTimeout(timer);
  undoAction = undo;
  element.replaceChildren(
    el('div', {}, el('p', {}, text), undo && button(t('Undo'), undoLast, 'quiet'), extra,
      iconButton('remove', t('Close'), t('message'), hide)),
  );
  timer = stays ? null : setTimeout(hideUnlessInUse, SHOWN);
}

/**
 * Says why something has failed, after the sentence `outcome` if there is one. The message stays.
 * @param {Error} failure
 * @param {string} [outcome]
 */
export function toastFailure(failure, outcome) {
  toast([outcome, sentence(failure.message)].filter(Boolean).join(' '), { stays: true });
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
