// The steps of a dialog that goes back in time: the user chooses a moment, and then sees what would change.

import { el, find } from '../dom.js';
import { button, errorLine } from '../forms.js';
import { t } from '../language.js';
import { momentChooser } from './moments.js';

/**
 * Returns {element, begin, replace}. `loadChart` is as for `momentChooser`. `preview` gets the moment and a button
 * that leads back, and resolves with the element of the second step. `begin` skips the first step if it gets a moment.
 */
export function rewindSteps(loadChart, preview) {
  const element = el('div', { class: 'rewind', tabindex: -1 });
  let chooser = null; // stays, so that Back returns to the same day
  let latestStep = 0;

  /** Shows the element that `build` resolves with. If calls overlap, the last one wins. */
  async function showStep(waiting, build, ...onFailure) {
    const step = ++latestStep;
    element.replaceChildren(el('p', { class: 'soft', role: 'status' }, waiting));
    element.focus();
    const content = await build().catch((failure) =>
      failureNote(failure, ...onFailure, button(t('Try again'), () => showStep(waiting, build, ...onFailure)))
    );
    if (step === latestStep) {
      replace(content);
    }
  }

  function replace(content) {
    element.replaceChildren(content);
    element.querySelector(':checked')?.scrollIntoView({ block: 'nearest', inline: 'center' });
    find(element, ':checked, h3[tabindex]')?.focus();
  }

  const back = () => button(t('Back'), choose, 'quiet');
  const showPreview = (moment) => showStep(t('Comparing with that time…'), () => preview(moment, back()), back());

  function choose() {
    showStep(t('Loading…'), async () => {
      chooser ??= await momentChooser(loadChart, showPreview);
      return chooser;
    });
  }

  return { element, replace, begin: (moment) => (moment ? showPreview(moment) : choose()) };
}

/** An error, with the buttons that lead on from it. */
export const failureNote = (failure, ...buttons) =>
  el('div', { class: 'stack' }, errorLine(failure), el('div', { class: 'buttons' }, buttons));
