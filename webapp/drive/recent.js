// The view of the files that changed last, in all spaces and shares of the account.

import { drive, send } from '../shared/http.js';
import { t } from '../shared/language.js';
import { LOCATION, account } from './account.js';
import { cursorOf, itemsOfSpaces } from './api.js';

const MOST_FOLLOWED = 5; // spaces; each costs a request every few seconds

/** Resolves with the `isStale` of a view of all spaces. */
export async function followSpaces() {
  const followed = [...new Set([account.name, ...account.spaces.map(({ Name }) => Name)])].slice(0, MOST_FOLLOWED);
  const cursor = await cursorOf(...followed);
  return async () => await cursorOf(...followed) !== cursor;
}

export async function recent(accountLoaded) {
  await accountLoaded;
  const isStale = await followSpaces();
  const { Entries } = await send('GET', drive('recent'));
  return {
    title: t('Recent'),
    column: LOCATION,
    isOrdered: true,
    ...await itemsOfSpaces(Entries),
    isStale,
    empty: ['clock', t('Nothing has changed yet'), t('Files appear here when you or others add or change them.')],
  };
}
