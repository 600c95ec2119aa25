// The API names accounts, groups and their spaces by their short names, and pages show their display names. A page
// that imports this module learns those of each answer before it gets the answer.

import { drive, onAnswer, send } from './http.js';
import { t } from './language.js';
import { batches } from './paging.js';

/** The members of answers that have short names. */
const MEMBERS = new Set(['Space', 'Account', 'Actor', 'ModifiedBy', 'DeletedBy', 'Sender']);
const SHORT_NAME = /^(?!link )[a-z0-9][a-z0-9._@ -]{0,63}$/;
const MAX_NAMES = 20; // in one request, whose address must stay short
const known = new Map();

/** Returns the display name for a short name; any other text, such as the name of a token, stays as it is. */
export const displayName = (name) => known.get(name) ?? name;

/** Returns the short name for a display name that the page has shown; any other text stays as it is. */
export const shortName = (text) =>
  (!known.has(text) && [...known].find(([, shown]) => shown.toLowerCase() === text.toLowerCase())?.[0]) || text;

/** Returns a place such as "Sales/Offers/plan.pdf". `Space` is null if it has been deleted. */
export const placeOf = ({ Space, Path }) => `${displayName(Space) ?? t('(deleted account or group)')}/${Path}`;

/** Whether a row of the log is the beginning, change or end of a share. */
export const isShareChange = ({ Action, Detail }) => ['share', 'unshare'].includes(Action) && Boolean(Detail);

/** The short name of the recipient in the detail of such a row, which has its kind, recipient and rights. */
export const recipientIn = (detail) => /^\w+ (.*) \[/.exec(detail)?.[1];

/** Asks for the display names that are not known yet. If that fails, the page shows the short names. */
export async function learnNames(names) {
  const unknown = [...new Set(names)].filter((name) => name && SHORT_NAME.test(name) && !known.has(name));
  await Promise.allSettled(batches(unknown, MAX_NAMES).map(async (batch) => {
    await send('GET', drive(`people?${new URLSearchParams(batch.map((name) => ['name', name]))}`));
    batch.forEach((name) => known.set(name, displayName(name)));
  }));
}

/** Notes the display names of the accounts and groups in an answer, and returns the short names that it refers to. */
function read(value) {
  if (value === null || typeof value !== 'object' || 'Csrf' in value) { // a session may not be allowed to ask
    return [];
  }
  if ('IsGroup' in value && value.DisplayName) {
    known.set(value.Name, value.DisplayName);
  }
  return [
    isShareChange(value) && value.Detail.startsWith('account ') && recipientIn(value.Detail),
    ...Object.entries(value).flatMap(([member, inner]) => (MEMBERS.has(member) ? [inner] : read(inner))),
  ].filter(Boolean);
}

onAnswer((answer) => learnNames(read(answer)));
