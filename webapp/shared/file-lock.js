// Describes the Lock of a file, with which a person or a program keeps others from changing it.

import { displayName } from './display-names.js';
import { dayAndTime } from './format.js';
import { t } from './language.js';

/** Whether the lock, if there is one, keeps this page from changing the file. */
export const isInTheWay = (lock) => Boolean(lock) && (lock.ByProgram || !lock.IsMine);

/** Returns "you", or a name. It stands alone, not in a sentence. */
export const holderOf = ({ IsMine, Account }) => (IsMine ? t('you') : displayName(Account) ?? t('another person'));

/** Returns a text such as "Locked by Jonas Berg since today at 10:42". */
export function lockText({ IsMine, Account, ByProgram, Since }) {
  const name = displayName(Account);
  const time = dayAndTime(Since);
  if (IsMine) {
    return ByProgram
      ? t('Locked by you in a program since {time}', { time })
      : t('Locked by you since {time}', { time });
  }
  if (name) {
    return ByProgram
      ? t('Locked by {name} in a program since {time}', { name, time })
      : t('Locked by {name} since {time}', { name, time });
  }
  return ByProgram
    ? t('Locked by another person in a program since {time}', { time })
    : t('Locked by another person since {time}', { time });
}
