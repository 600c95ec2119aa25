// The parts of the undo's dialog that concern one space: its preview, and its progress.

import { el } from '../dom.js';
import { sentence } from '../format.js';
import { button } from '../forms.js';
import { send } from '../http.js';
import { t } from '../language.js';
import { isFolder, urlOf } from '../shares.js';
import { changesAnything, effectList, keptList, withPlainPaths } from './effects.js';
import { followRewind, rewindNotice, skippedLine } from './progress.js';
import { failureNote } from './steps.js';

const PAGE = 100; // items of each effect

const request = (method, { Space }, query) =>
  send(method, `${urlOf({ Space, Path: '' })}?${new URLSearchParams(Object.entries(query).filter(([, set]) => set))}`);

const hiddenName = (Path) => (isFolder({ Path }) ? t('(encrypted folder)').concat('/') : t('(encrypted file)'));

/**
 * The preview in a space, which is {Space, IsEncrypted, title, decrypt}. `query` is {rewind, by}. Returns {element,
 * load, hasWork, job}; `job()` returns the argument for `spaceProgress`, or null if nothing would change. Calls
 * `onChange` when `hasWork()` may differ.
 */
export function spacePreview(space, query, onChange) {
  const top = { Space: space.Space, Path: '' };
  const isHidden = space.IsEncrypted && !space.decrypt;
  const kept = el('div', { hidden: true });
  const effects = el('div');
  let also = '';
  let shown = null; // the preview on the page
  let lastFailure = null;
  let isLoading = false;

  const loadPage = async (page) =>
    withPlainPaths(await request('GET', space, { ...query, also, limit: PAGE, ...page }),
      isHidden ? hiddenName : space.decrypt || ((path) => path));

  /** Runs one comparison at a time, and another if the choice has changed meanwhile. */
  async function load() {
    if (isLoading) {
      return;
    }
    const asked = also;
    isLoading = true;
    effects.ariaBusy = 'true';
    await loadPage().then(draw, (failure) => {
      shown = null;
      lastFailure = failure;
      effects.replaceChildren(failureNote(failure, button(t('Try again'), load, '', space.title)));
    });
    isLoading = false;
    effects.ariaBusy = null;
    onChange();
    if (asked !== also) {
      await load();
    }
  }

  function draw(preview) {
    shown = preview;
    lastFailure = null;
    if (kept.hidden && preview.Counts.kept) {
      kept.hidden = false;
      kept.append(keptList(top, preview, loadPage, (choice) => {
        also = choice;
        load();
      }));
    }
    effects.replaceChildren(effectList(top, preview, loadPage),
      changesAnything(preview) ? '' : el('p', { class: 'soft' }, t('Nothing would change here.')));
  }

  const hasWork = () => shown !== null && (changesAnything(shown) || also !== '');
  return {
    element: el('div', { class: 'undo-space', role: 'group', 'aria-label': space.title }, el('h4', {}, space.title),
      isHidden
        && el('p', { class: 'soft' },
          t('To read the names, unlock these files on the Files page, and start from their activity.')), kept,
      effects),
    load,
    hasWork,
    job: () => (hasWork() || lastFailure) && { space, query: { ...query, also }, failure: lastFailure },
  };
}

/**
 * The progress of one rewind. Returns {element, start, stop, state, reverse}. `state()` is waiting, running, failed or
 * done, and `onChange` is called when it changes. `reverse()` returns the job that undoes this one, or null. A job
 * whose preview had a `failure` begins as failed.
 */
export function spaceProgress({ space, query, failure = null }, onChange) {
  const element = el('div');
  let state;
  let result = null;
  let stopPolling = null;

  function show(next, lines, ...buttons) {
    state = next;
    element.replaceChildren(rewindNotice([el('b', {}, space.title), ...lines], ...buttons));
  }

  /** Resolves when the server has begun, or has refused. */
  async function start() {
    show('waiting', [el('small', {}, t('Starting…'))]);
    onChange();
    await request('POST', space, query).then(follow, fail);
    onChange();
  }

  function fail({ message }) {
    show('failed', [el('small', { class: 'error' }, sentence(message))],
      button(t('Try again'), start, '', space.title));
  }

  function follow(first) {
    const { lines, finished, stop } = followRewind(space.Space, first);
    stopPolling = stop;
    show('running', lines);
    finished.then((status) => {
      const made = status.Steps - status.Skipped;
      result = made > 0 ? status : null;
      show('done', [
        el('small', {},
          made > 0
            ? t('Done: {count, plural, one {# step} other {# steps}}.', { count: made })
            : t('Nothing was changed.')),
        skippedLine(status),
      ]);
      onChange();
    });
  }

  if (failure) {
    fail(failure);
  } else {
    show('waiting', [el('small', {}, t('Waiting…'))]);
  }
  return {
    element,
    start,
    stop: () => stopPolling?.(),
    state: () => state,
    reverse: () => result && { space, query: { rewind: result.UndoTo, by: result.Id } },
  };
}
