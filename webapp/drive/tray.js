// The tray that sums up the uploads of uploads.js, and lists their errors and warnings.

import { el } from '../shared/dom.js';
import { portion, time } from '../shared/format.js';
import { button, iconButton } from '../shared/forms.js';
import { helpFor } from '../shared/help.js';
import { t } from '../shared/language.js';
import { systemFilesText } from '../shared/transfer/drop.js';
import { Rate } from '../shared/transfer/rate.js';

const MAX_NOTES = 100;
const CLOSE_MS = 8_000; // after uploads without errors and warnings
const FILE_COST_BYTES = 100_000; // storing a file takes about as long as sending this much

export const isUnfinished = ({ state }) => ['queued', 'busy', 'asking'].includes(state);

export const total = (items, field) => items.reduce((sum, item) => sum + item[field], 0);

/** Builds the tray in `parent`, and returns a function that shows the items and the number of system files. */
export function createTray(parent, { cancel, retry, close }) {
  let unfinished = [];
  let failed = [];
  let timer;
  const rate = new Rate();
  const title = el('b');
  const about = el('small');
  const hint = el('small', {}, t('To keep empty folders too, drag the folder here.'));
  const bar = el('progress', { 'aria-label': t('All uploads') });
  const notes = el('ul', { tabindex: 0, 'aria-label': t('Errors and warnings') });
  const spoken = el('p', { class: 'spoken', role: 'status' });
  const cancelButton = button(t('Cancel'), () => cancel(unfinished), 'quiet', t('all uploads'));
  const retryButton = button(t('Try again'), () => retry(failed));
  const closeButton = iconButton('remove', t('Close'), t('uploads'), close);
  const box = el('div', { class: 'upload-tray', role: 'group', 'aria-label': t('Uploads'), hidden: true },
    el('div', {}, el('p', {}, title, about, hint), cancelButton, retryButton, closeButton), bar, notes);
  parent.append(box, spoken);

  function showProgress(items) {
    hint.hidden = true;
    const ended = items.length - unfinished.length;
    const size = total(items, 'size');
    const sent = size - total(unfinished, 'size') + total(unfinished, 'sent');
    const waiting = unfinished.find((item) => item.waiting)?.waiting;
    bar.max = size + items.length * FILE_COST_BYTES;
    bar.value = sent + ended * FILE_COST_BYTES;
    rate.add(bar.value);
    const left = rate.perSecond > 0 && sent < size
      && t('{time} left', { time: time((bar.max - bar.value) / rate.perSecond) });
    title.textContent = progressTitle(items, ended + 1);
    about.textContent = waiting
      ? [waiting.reason, t('The upload continues by itself.')].join(' ')
      : [portion(sent, size), left].filter(Boolean).join(' · ');
    announce(waiting ? about.textContent : t('Uploading'));
  }

  function showResult(done, skipped, noted, systemFiles) {
    rate.reset();
    const [first = '', ...others] = [
      failed.length > 0 && failedText(failed),
      done.length > 0 && doneText(done),
      skipped.length > 0 && t('{count, plural, one {# file} other {# files}} skipped', { count: skipped.length }),
      systemFiles > 0 && systemFilesText(systemFiles),
    ].filter(Boolean);
    hint.hidden = !done.some(({ file }) => file.webkitRelativePath);
    title.textContent = first;
    about.textContent = others.join(' · ');
    announce(box.hidden ? '' : `${title.textContent}. ${noted[0]?.note ?? ''}`);
    if (!box.hidden && noted.length === 0) {
      timer = setTimeout(close, CLOSE_MS);
    }
  }

  function announce(text) {
    if (spoken.textContent !== text) {
      spoken.textContent = text;
    }
  }

  return (items, systemFiles) => {
    clearTimeout(timer);
    unfinished = items.filter(isUnfinished);
    failed = items.filter(({ state }) => state === 'failed');
    const done = items.filter(({ state }) => state === 'done');
    const skipped = items.filter(({ state }) => state === 'skipped');
    const noted = failed.concat(done.filter(({ note }) => note), skipped);
    const isBusy = unfinished.length > 0;
    box.hidden = items.length === 0;
    bar.hidden = !isBusy;
    cancelButton.hidden = !isBusy;
    closeButton.hidden = isBusy;
    retryButton.hidden = isBusy || failed.length === 0;
    notes.replaceChildren(
      ...noted.slice(0, MAX_NOTES).map(({ path, state, note, failure }) =>
        el('li', { 'data-state': state }, path.split('/').findLast(Boolean),
          el('small', {}, note, ' ', failure && helpFor(failure)))
      ),
    );
    if (noted.length > MAX_NOTES) {
      notes.append(el('li', {}, t('and {count} more', { count: noted.length - MAX_NOTES })));
    }
    if (isBusy) {
      showProgress(items);
    } else {
      showResult(done, skipped, noted, systemFiles);
    }
  };
}

const hasFolder = (items) => items.some(({ path }) => path.endsWith('/'));

function progressTitle(items, number) {
  const count = items.length;
  return hasFolder(items)
    ? t('Uploading {count, plural, one {# item} other {{number} of # items}}', { count, number })
    : t('Uploading {count, plural, one {# file} other {{number} of # files}}', { count, number });
}

const doneText = (items) => (hasFolder(items)
  ? t('{count, plural, one {# item} other {# items}} uploaded', { count: items.length })
  : t('{count, plural, one {# file} other {# files}} uploaded', { count: items.length }));

const failedText = (items) => (hasFolder(items)
  ? t('{count, plural, one {# item} other {# items}} not uploaded', { count: items.length })
  : t('{count, plural, one {# file} other {# files}} not uploaded', { count: items.length }));
