// The notice above the list that shows a running rewind, and then its result. It returns after a reload of the page.

import { el } from '../../shared/dom.js';
import { dayAndTime } from '../../shared/format.js';
import { button, iconButton } from '../../shared/forms.js';
import { t } from '../../shared/language.js';
import { toastFailure } from '../../shared/toast.js';
import { followRewind, lastRewind, rewindNotice, skippedLine } from '../../shared/rewind/progress.js';
import { account, titleOf } from '../account.js';
import { currentAddress, folderHash } from '../address.js';
import { nearestFolder, rewind } from '../api.js';
import { isReadable } from '../crypto/keyring.js';
import { plainPath } from '../encrypted.js';
import { reloadView } from '../reload.js';

const notice = document.getElementById('rewind');
const storageKey = () => `rewind of ${account.name}`; // names the space
let stopPolling = null;

/** Starts to rewind a folder, which is given as the server knows it. `query` is {rewind, by}. */
export async function startRewind(storedFolder, query, isUndo = false) {
  const status = await rewind(storedFolder, query);
  await showRewind(storedFolder.Space, status, { isUndo, startedOn: currentAddress().hash });
  setTimeout(() => notice.focus()); // after a closing dialog has returned the focus
}

/** Shows the rewind that the page showed before it was reloaded, if there was one. */
export function resumeRewind() {
  const space = sessionStorage.getItem(storageKey());
  if (space) {
    lastRewind(space).then((status) => showRewind(space, status), hide);
  }
}

/** Shows a rewind until it has finished. If the page is then still at the address `startedOn`, it opens the folder. */
export async function showRewind(Space, first, { isUndo = false, startedOn = null } = {}) {
  const folder = { Space, Path: isReadable(Space) ? await plainPath(Space, first.NewPath) : '' };
  const name = isReadable(Space) || first.NewPath === '' ? titleOf(folder) : null;
  const [running, done] = isUndo ? [t('Undoing the rewind…'), t('The rewind is undone.')] : textsOf(first, name);
  const { lines, finished, stop } = followRewind(Space, first);
  hide();
  stopPolling = stop;
  sessionStorage.setItem(storageKey(), Space);
  if (!first.IsFinished) {
    show([el('b', {}, running), ...lines, el('small', {}, t('You may close this page.'))]);
  }
  finished.then(async (status) => {
    if (startedOn === currentAddress().hash) {
      location.assign(folderHash(await nearestFolder(folder)));
    }
    reloadView();
    showResult(Space, status, done, isUndo);
  });
}

/** What the notice says while a rewind runs, and afterwards. `name` is null if it is encrypted. */
function textsOf({ By, Moment }, name) {
  const time = dayAndTime(Moment);
  if (name === null) {
    return By
      ? [t('Undoing changes in an encrypted folder…'), t('Changes in an encrypted folder were undone.')]
      : [
        t('Rewinding an encrypted folder to {time}…', { time }),
        t('An encrypted folder was rewound to {time}.', { time }),
      ];
  }
  return By
    ? [t('Undoing changes in “{name}”…', { name }), t('Changes in “{name}” were undone.', { name })]
    : [t('Rewinding “{name}” to {time}…', { name, time }), t('“{name}” was rewound to {time}.', { name, time })];
}

function showResult(Space, status, text, isUndo) {
  const { Id, By, Path, UndoTo } = status;
  const undo = async ({ currentTarget }) => {
    currentTarget.disabled = true;
    await startRewind({ Space, Path }, { rewind: UndoTo, ...By && { by: Id } }, true).catch((failure) =>
      toastFailure(failure, t('The rewind could not be undone.'))
    );
    currentTarget.disabled = false;
  };
  show([el('b', {}, text), skippedLine(status)], !isUndo && button(t('Undo'), undo, '', t('the rewind')),
    iconButton('remove', t('Close'), t('the result of the rewind'), () => {
      hide();
      document.getElementById('main').focus({ preventScroll: true });
    }));
  sessionStorage.removeItem(storageKey());
}

const show = (lines, ...buttons) => notice.replaceChildren(rewindNotice(lines, ...buttons));

function hide() {
  stopPolling?.();
  sessionStorage.removeItem(storageKey());
  notice.replaceChildren();
}
