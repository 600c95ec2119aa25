// The notice above the list that shows a running rewind, and then its result. It returns after a reload of the page.

import { el } from '../../shared/dom.js';
import { count, dayAndTime, plural, sentence } from '../../shared/format.js';
import { button, iconButton } from '../../shared/forms.js';
import { icon } from '../../shared/icons.js';
import { poll } from '../../shared/poll.js';
import { toast } from '../../shared/toast.js';
import { account, titleOf } from '../account.js';
import { currentAddress, folderHash } from '../address.js';
import { lastRewind, nearestFolder, rewind } from '../api.js';
import { isEncrypted, stateOf } from '../crypto/keyring.js';
import { plainPath } from '../encrypted.js';

const INTERVAL = 1_000; // ms
const notice = document.getElementById('rewind');
const storageKey = () => `rewind of ${account.name}`; // names the space
let stopPolling = null;

/** Starts to rewind a folder, which is given as the server knows it. */
export async function startRewind(storedFolder, moment, isUndo = false) {
  const status = await rewind(storedFolder, moment);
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
  const isReadable = !isEncrypted({ Space }) || stateOf(Space) === 'open';
  const folder = { Space, Path: isReadable ? await plainPath(Space, first.NewPath) : '' };
  const name = isReadable || first.NewPath === '' ? `“${titleOf(folder)}”` : 'an encrypted folder';
  const bar = el('progress', { 'aria-label': 'Progress of the rewind' });
  const steps = el('small', { 'aria-live': 'off' });

  async function update(status) {
    Object.assign(bar, { max: status.Steps, value: status.Done });
    steps.textContent = `${count(status.Done)} of ${plural(status.Steps, 'step')} · You may close this page.`;
    if (status.IsFinished) {
      stopPolling();
      if (startedOn === currentAddress().hash) {
        location.assign(folderHash(await nearestFolder(folder)));
      }
      dispatchEvent(new CustomEvent('fileschange'));
      showResult(Space, status, isUndo
        ? 'The rewind is undone.'
        : sentence(`${name} was rewound to ${dayAndTime(status.Moment)}`), isUndo);
    }
  }

  hide();
  sessionStorage.setItem(storageKey(), Space);
  if (!first.IsFinished) {
    show([
      el('b', {}, isUndo ? 'Undoing the rewind…' : `Rewinding ${name} to ${dayAndTime(first.Moment)}…`),
      bar,
      steps,
    ]);
  }
  stopPolling = poll(() => lastRewind(Space).then(update), INTERVAL, () => {});
  await update(first);
}

function showResult(Space, { Path, UndoTo, Skipped }, text, isUndo) {
  const undo = async ({ currentTarget }) => {
    currentTarget.disabled = true;
    await startRewind({ Space, Path }, UndoTo, true).catch((failure) =>
      toast(
        `The rewind could not be undone. ${sentence(failure.message)}`,
        { stays: true },
      )
    );
    currentTarget.disabled = false;
  };
  show([
    el('b', {}, text),
    Skipped > 0
    && el('small', {}, `${plural(Skipped, 'step')} had to be left out, because files are locked or have changed.`),
  ], !isUndo && button('Undo', undo, '', 'the rewind'),
    iconButton('remove', 'Close', 'the result of the rewind', () => {
      hide();
      document.getElementById('main').focus({ preventScroll: true });
    }));
  sessionStorage.removeItem(storageKey());
}

const show = (lines, ...buttons) =>
  notice.replaceChildren(el('div', { class: 'rewind-notice' }, icon('rewind'), el('div', {}, lines), buttons));

function hide() {
  stopPolling?.();
  sessionStorage.removeItem(storageKey());
  notice.replaceChildren();
}
