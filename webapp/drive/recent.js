// The view of the files that changed last, in all spaces and shares of the account.

import { nameOf } from '../shared/shares.js';
import { withoutFinderFiles } from '../shared/finder.js';
import { drive, send } from '../shared/http.js';
import { account, locationOf } from './account.js';
import { cursorOf, rememberId } from './api.js';
import { stateOf } from './crypto/keyring.js';
import { decryptEntries } from './encrypted.js';

const MOST_FOLLOWED = 5; // spaces; each costs a request every few seconds

export async function recent(accountLoaded) {
  await accountLoaded;
  const followed = [...new Set([account.name, ...account.spaces.map(({ Name }) => Name)])].slice(0, MOST_FOLLOWED);
  const cursor = await cursorOf(...followed);
  const { Entries } = await send('GET', drive('recent'));
  const readable = Entries.filter(({ Space }) => ['plain', 'open'].includes(stateOf(Space)));
  const files = (await Promise.all(readable.map((entry) => decryptEntries(entry, [entry], 'Path')))).flat()
    .map((file) => ({ ...file, key: `${file.Space}/${file.Path}`, Name: nameOf(file) }));
  files.forEach(rememberId);
  return { title: 'Recent', column: { title: 'Location', text: locationOf }, isOrdered: true,
    items: withoutFinderFiles(files), isStale: async () => await cursorOf(...followed) !== cursor,
    about: readable.length < Entries.length && 'Encrypted files appear here once you have unlocked their space.',
    empty: ['clock', 'Nothing has changed yet', 'Files appear here when you or others add or change them.'] };
}
