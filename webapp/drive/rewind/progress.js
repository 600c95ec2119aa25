// The notice above the list that shows a running rewind, and then its result. It returns after a reload of the page.

import { el } from '../../shared/dom.js';
import { dayAndTime, sentence } from '../../shared/format.js';
import { button, iconButton } from '../../shared/forms.js';
import { followRewind, lastRewind, rewindNotice, skippedLine } from '../../shared/rewind/progress.js';
import { toast } from '../../shared/toast.js';
import { account, titleOf } from '../account.js';
import { currentAddress, folderHash } from '../address.js';
import { nearestFolder, rewind } from '../api.js';
import { isReadable } from '../crypto/keyring.js';
import { plainPath } from '../encrypted.js';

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
  const name = isReadable(Space) || first.NewPath === '' ? `“${titleOf(folder)}”` : 'an encrypted folder';
  const [running, done] = isUndo ? ['Undoing the rewind…', 'The rewind is undone.'] : textsOf(first, name);
  const { lines, finished, stop } = followRewind(Space, first);
  hide();
  stopPolling = stop;
  sessionStorage.setItem(storageKey(), Space);
  if (!first.IsFinished) {
    show([el('b', {}, running), ...lines, el('small', {}, 'You may close this page.')]);
  }
  finished.then(async (status) => {
    if (startedOn === currentAddress().hash) {
      location.assign(folderHash(await nearestFolder(folder)));
    }
    dispatchEvent(new CustomEvent('fileschange'));
    showResult(Space, status, done, isUndo);
  });
}

/** What the notice says while a rewind runs, and afterwards. */
const textsOf = ({ By, Moment }, name) => (By
  ? [`Undoing changes in ${name}…`, `Changes in ${name} were undone.`]
  : [`Rewinding ${name} to ${dayAndTime(Moment)}…`, sentence(`${name} was rewound to ${dayAndTime(Moment)}`)]);

function showResult(Space, status, text, isUndo) {
  const { Id, By, Path, UndoTo } = status;
  const undo = async ({ currentTarget }) => {
    currentTarget.disabled = true;
    await startRewind({ Space, Path }, { rewind: UndoTo, ...By && { by: Id } }, true).catch((failure) =>
      toast(
        `The rewind could not be undone. ${sentence(failure.message)}`,
        { stays: true },
      )
    );
    currentTarget.disabled = false;
  };
  show([el('b', {}, text), skippedLine(status)], !isUndo && button('Undo', undo, '', 'the rewind'),
    iconButton('remove', 'Close', 'the result of the rewind', () => {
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
