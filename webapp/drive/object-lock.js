// The object lock of S3, which keeps a version from being deleted, and its file from being moved or renamed.

import { exactTime } from '../shared/format.js';
import { t } from '../shared/language.js';

/** Says for how long a version is protected; an empty text if it is not. */
export function protectionOf({ RetainUntil, HasLegalHold }) {
  return [
    Date.parse(RetainUntil) > Date.now() && t('Protected until {time}', { time: exactTime(RetainUntil) }),
    HasLegalHold && t('Protected while it has a legal hold'),
  ].filter(Boolean).join(' · ');
}
