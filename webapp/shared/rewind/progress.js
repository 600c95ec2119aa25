// The progress and the result of the rewind of one space.

import { el } from '../dom.js';
import { sentence } from '../format.js';
import { send } from '../http.js';
import { icon } from '../icons.js';
import { t } from '../language.js';
import { poll } from '../poll.js';
import { urlOf } from '../shares.js';

const INTERVAL = 1_000; // ms

/** Resolves with the status of the running or last rewind of a space. */
export const lastRewind = (Space) => send('GET', `${urlOf({ Space, Path: '' })}?rewind`);

/**
 * Follows the rewind with the status `first`. Returns {lines, finished, stop}: the elements that show its progress,
 * and a promise of its last status, which does not settle after `stop`.
 */
export function followRewind(Space, first) {
  const bar = el('progress', { 'aria-label': t('Progress') });
  const steps = el('small', { 'aria-live': 'off' });
  const trouble = el('small', { class: 'error', hidden: true });
  const { promise: finished, resolve } = Promise.withResolvers();
  let latest = first;

  function update(status) {
    // A space gets its next rewind only when the last one has finished.
    latest = status.Id === first.Id ? status : { ...latest, IsFinished: true };
    Object.assign(bar, { max: latest.Steps, value: latest.Done });
    steps.textContent = t('{done} of {count, plural, one {# step} other {# steps}}', {
      done: latest.Done,
      count: latest.Steps,
    });
    if (latest.IsFinished) {
      stop();
      resolve(latest);
    }
  }

  const stop = poll(() => lastRewind(Space).then(update), INTERVAL, (failure) => {
    trouble.hidden = !failure;
    trouble.textContent = failure && [t('The progress is not known.'), sentence(failure.message)].join(' ');
  });
  update(first);
  return { lines: [bar, steps, trouble], finished, stop };
}

export const skippedLine = ({ Skipped }) =>
  Skipped > 0
  && el('small', {}, t('{count, plural, one {# step} other {# steps}} had to be left out, because files are locked '
    + 'or have changed.', { count: Skipped }));

export const rewindNotice = (lines, ...buttons) =>
  el('div', { class: 'rewind-notice' }, icon('rewind'), el('div', {}, lines), buttons);
