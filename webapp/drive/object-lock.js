// The object lock of S3, which keeps a version from being deleted, and its file from being moved or renamed.

import { exactTime } from '../shared/format.js';

/** Says for how long a version is protected, such as “until 5 Jan 2029, 10:00”; an empty text if it is not. */
export function lockTerms({ RetainUntil, HasLegalHold }) {
  return [
    Date.parse(RetainUntil) > Date.now() && `until ${exactTime(RetainUntil)}`,
    HasLegalHold && 'while it has a legal hold',
  ].filter(Boolean).join(', and ');
}
