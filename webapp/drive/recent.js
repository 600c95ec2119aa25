// The view of the files that changed last, in all spaces and shares of the account.

import { drive, send } from '../shared/http.js';
import { account, locationOf } from './account.js';
import { cursorOf, itemsOfSpaces } from './api.js';

const MOST_FOLLOWED = 5; // spaces; each costs a request every few seconds

export async function recent(accountLoaded) {
  await accountLoaded;
  const followed = [...new Set([account.name, ...account.spaces.map(({ Name }) => Name)])].slice(0, MOST_FOLLOWED);
  const cursor = await cursorOf(...followed);
  const { Entries } = await send('GET', drive('recent'));
  return {
    title: 'Recent',
    column: { title: 'Location', text: locationOf },
    isOrdered: true,
    ...await itemsOfSpaces(Entries),
    isStale: async () => await cursorOf(...followed) !== cursor,
    empty: ['clock', 'Nothing has changed yet', 'Files appear here when you or others add or change them.'],
  };
}
