// Describes the Lock of a file, with which a person or a program keeps others from changing it.

import { displayName } from './display-names.js';
import { dayAndTime } from './format.js';

/** Whether the lock, if there is one, keeps this page from changing the file. */
export const isInTheWay = (lock) => Boolean(lock) && (lock.ByProgram || !lock.IsMine);

/** Returns "you", or a name. */
export const holderOf = ({ IsMine, Account }) => (IsMine ? 'you' : displayName(Account) ?? 'another person');

/** Returns a text such as "Locked by Jonas Berg since today at 10:42". */
export const lockText = (lock) =>
  `Locked by ${holderOf(lock)}${lock.ByProgram ? ' in a program' : ''} since ${dayAndTime(lock.Since)}`;
