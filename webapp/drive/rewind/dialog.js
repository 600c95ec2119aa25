// The dialog that rewinds a folder: the user chooses a moment, sees what would change, and confirms.

import { el } from '../../shared/dom.js';
import { dayAndTime } from '../../shared/format.js';
import { form, openDialog, submit } from '../../shared/forms.js';
import { t } from '../../shared/language.js';
import { ROOM_NOTE, changesAnything, effectList } from '../../shared/rewind/effects.js';
import { lastRewind } from '../../shared/rewind/progress.js';
import { rewindSteps } from '../../shared/rewind/steps.js';
import { titleOf } from '../account.js';
import { folderHash } from '../address.js';
import { changeChart, previewRewind } from '../api.js';
import { stored } from '../encrypted.js';
import { showRewind, startRewind } from './progress.js';

/** Begins with the preview if a moment is given. */
export function openRewind({ Space, Path }, givenMoment) {
  const folder = { Space, Path };
  const dialog = openDialog(t('Rewind “{name}”', { name: titleOf(folder) }));
  const steps = rewindSteps((day) => changeChart(folder, day), async (moment, back) => {
    const preview = await previewRewind(folder, moment);
    const start = async () => {
      await startRewind(await stored(folder), { rewind: moment });
      dialog.close();
    };
    const browse = preview.EarlierPath !== null
      && el('a', {
        class: 'button',
        click: dialog.close,
        href: folderHash({ Space, Path: preview.EarlierPath, at: moment }),
      }, t('Browse as it was'));
    return form([
      el('h3', { tabindex: -1 }, t('Back to {time}', { time: dayAndTime(moment) })),
      preview.EarlierPath === null && el('p', {}, t('This folder did not exist at that time.')),
      effectList(folder, preview, (page) => previewRewind(folder, moment, page)),
      el('p', { class: 'soft' }, changesAnything(preview)
        ? [t('You can undo the rewind.'), ROOM_NOTE].join(' ')
        : t('A rewind to that time would change nothing.')),
    ], [back, browse, changesAnything(preview) && submit(t('Rewind'))], start);
  });

  dialog.show(steps.element);
  steps.begin(givenMoment);
  // A space has one rewind at a time. Most spaces have never had one, which is a 404.
  lastRewind(Space).then((last) => {
    if (!last.IsFinished) {
      dialog.close();
      showRewind(Space, last);
    }
  }, () => {});
}
