// The dialog that rewinds a folder: the user chooses a moment, sees what would change, and confirms.

import { el, find } from '../../shared/dom.js';
import { dayAndTime, sentence } from '../../shared/format.js';
import { button, form, openDialog, submit } from '../../shared/forms.js';
import { changesAnything, effectList } from '../../shared/rewind/effects.js';
import { momentChooser } from '../../shared/rewind/moments.js';
import { titleOf } from '../account.js';
import { folderHash } from '../address.js';
import { changeChart, lastRewind, previewRewind } from '../api.js';
import { stored } from '../encrypted.js';
import { showRewind, startRewind } from './progress.js';

/** Begins with the preview if a moment is given. */
export function openRewind({ Space, Path }, givenMoment) {
  const folder = { Space, Path };
  const dialog = openDialog(`Rewind “${titleOf(folder)}”`);
  const content = el('div', { class: 'rewind', tabindex: -1 });
  let chooser = null; // stays, so that Back returns to the same day
  let latestStep = 0;

  /** Shows the element that `build` resolves with. If calls overlap, the last one wins. */
  async function showStep(waiting, build, ...onFailure) {
    const step = ++latestStep;
    content.replaceChildren(el('p', { class: 'soft', role: 'status' }, waiting));
    content.focus();
    const element = await build().catch((failure) =>
      el('div', { class: 'stack' }, el('p', { class: 'error', role: 'alert' }, sentence(failure.message)),
        el('div', { class: 'buttons' }, onFailure, button('Try again', () => showStep(waiting, build, ...onFailure))))
    );
    if (step === latestStep) {
      content.replaceChildren(element);
      content.querySelector(':checked')?.scrollIntoView({ block: 'nearest', inline: 'center' });
      find(content, ':checked, h3[tabindex]')?.focus();
    }
  }

  const back = () => button('Back', choose, 'quiet');

  function choose() {
    showStep('Loading…', async () => {
      chooser ??= await momentChooser((day) => changeChart(folder, day), (moment) => showStep(...previewStep(moment)));
      return chooser;
    });
  }

  const previewStep = (moment) => ['Comparing with that time…', async () => {
    const preview = await previewRewind(folder, moment);
    const start = async () => {
      await startRewind(await stored(folder), moment);
      dialog.close();
    };
    const browse = preview.EarlierPath !== null
      && el('a', {
        class: 'button',
        click: dialog.close,
        href: folderHash({ Space, Path: preview.EarlierPath, at: moment }),
      }, 'Browse as it was');
    return form([
      el('h3', { tabindex: -1 }, `Back to ${dayAndTime(moment)}`),
      preview.EarlierPath === null && el('p', {}, 'This folder did not exist at that time.'),
      effectList(folder, preview, (page) => previewRewind(folder, moment, page)),
      el('p', { class: 'soft' }, changesAnything(preview)
        ? 'You can undo the rewind. What it replaces is kept as long as your versions have room.'
        : 'A rewind to that time would change nothing.'),
    ], [back(), browse, changesAnything(preview) && submit('Rewind')], start);
  }, back()];

  dialog.show(content);
  if (givenMoment) {
    showStep(...previewStep(givenMoment));
  } else {
    choose();
  }
  // A space has one rewind at a time. Most spaces have never had one, which is a 404.
  lastRewind(Space).then((last) => {
    if (!last.IsFinished) {
      dialog.close();
      showRewind(Space, last);
    }
  }, () => {});
}
