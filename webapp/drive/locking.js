// Locks and unlocks files, so that two people do not change one file at the same time.

import { lockText } from '../shared/file-lock.js';
import { dayAndTime, sentence } from '../shared/format.js';
import { confirmAction } from '../shared/forms.js';
import { t } from '../shared/language.js';
import { toast, toastFailure } from '../shared/toast.js';
import { may } from './account.js';
import * as api from './api.js';
import { announceChange } from './changes.js';

/**
 * The entry of a file's menu that fits its lock, if any.
 * @returns {import('./actions.js').Action | false}
 */
export function lockAction(file) {
  const { Lock } = file;
  if (!Lock) {
    return file.Kind === 'file' && may('change', file)
      && { label: t('Lock'), icon: 'lock', isMenuOnly: true, run: () => report(file, lock(file)) };
  }
  return Lock.MayBreak && {
    label: Lock.IsMine ? t('Unlock') : t('Break the lock'),
    icon: 'unlock',
    isMenuOnly: true,
    run: () => report(file, unlock(file)),
  };
}

/** The server's refusal gives its time in UTC, so the page describes the other lock itself. */
async function lock(file) {
  const { Expires } = await api.lock(file).catch(async (failure) => {
    const { Lock } = failure.status === 423 ? await api.info(file) : { Lock: null };
    throw Lock
      ? new Error(`${t('You cannot lock “{name}”.', { name: file.Name })} ${sentence(lockText(Lock))}`)
      : failure;
  });
  toast(
    t('“{name}” is locked. Only you can change it, until you unlock it or until {time}.', {
      name: file.Name,
      time: dayAndTime(Expires),
    }),
  );
}

/** Asks first if unsaved work may depend on the lock. The list may show an earlier lock, so it is read again. */
async function unlock(file) {
  const { Lock } = await api.info(file);
  const remove = async () => {
    await api.unlock(file);
    toast(t('“{name}” is unlocked.', { name: file.Name }));
  };
  if (!Lock || (Lock.IsMine && !Lock.ByProgram)) {
    await remove();
    return;
  }
  const label = Lock.IsMine ? t('Unlock') : t('Break the lock');
  const risk = Lock.IsMine
    ? t('Save and close it there first, if you can.')
    : t('Ask first, if you can: changes that are not saved yet may have to be saved as a copy.');
  const title = Lock.IsMine
    ? t('Unlock “{name}”?', { name: file.Name })
    : t('Break the lock on “{name}”?', { name: file.Name });
  confirmAction(title, `${sentence(lockText(Lock))} ${risk}`, label, () => remove().then(() => announceChange(file)));
}

function report(file, change) {
  change.catch(toastFailure).then(() => announceChange(file));
}
