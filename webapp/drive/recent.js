// The view of the files that changed last, in all spaces and shares of the account.

import { nameOf } from '../shared/shares.js';
import { withoutFinderFiles } from '../shared/finder.js';
import { drive, send } from '../shared/http.js';
import { locationOf } from './account.js';
import { rememberId } from './api.js';
import { stateOf } from './crypto/keyring.js';
import { decryptEntries } from './encrypted.js';

export async function recent(accountLoaded) {
  const [{ Entries }] = await Promise.all([send('GET', drive('recent')), accountLoaded]);
  const readable = Entries.filter(({ Space }) => ['plain', 'open'].includes(stateOf(Space)));
  const files = (await Promise.all(readable.map((entry) => decryptEntries(entry, [entry], 'Path')))).flat()
    .map((file) => ({ ...file, key: `${file.Space}/${file.Path}`, Name: nameOf(file) }));
  files.forEach(rememberId);
  return { title: 'Recent', column: { title: 'Location', text: locationOf }, isOrdered: true,
    items: withoutFinderFiles(files),
    about: readable.length < Entries.length && 'Encrypted files appear here once you have unlocked their space.',
    empty: ['clock', 'Nothing has changed yet', 'Files appear here when you or others add or change them.'] };
}
