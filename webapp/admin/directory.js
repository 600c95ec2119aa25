// What the admin page shows in place of a part that needs the directory.

import { sentence } from '../shared/format.js';
import { DriveUnavailable } from '../shared/http.js';
import { card, el } from './dom.js';

const MISDIRECTED = 421; // the answer of a storage server
const byId = (id) => document.getElementById(id);

/** Whether this server keeps only chunks, given the {State} of its directory. */
export const isStorageServer = (directory) => directory?.State === 'storage-node';

/** Whether a request failed only because this server has no usable directory. */
export const lacksDirectory = (error) => error instanceof DriveUnavailable || error.status === MISDIRECTED;

/** The server's sentence, with the commands in it as code. */
export const withCommands = (text) =>
  text.split(/'(apidrive [^']+)'/).map((part, i) => (i % 2 ? el('code', {}, part) : part));

/** Shows the sign-in forms if `directory` is null, and otherwise its {State, Reason, Advice} in their place. */
export function showSignInForms(directory, refusal) {
  const problemTitle = isStorageServer(directory) ? 'A storage server' : 'The drive is unavailable';
  byId('sign-in-title').textContent = directory ? problemTitle : 'Sign in';
  for (const id of ['password-form', 'sign-in-form', 'first-link']) {
    byId(id).hidden = directory !== null;
  }
  byId('no-directory').hidden = directory === null;
  byId('node-link').hidden = directory === null;
  const parts = directory === null ? [] : [
    el('p', { class: isStorageServer(directory) ? '' : 'notice bad' }, directory.Reason),
    directory.Advice && el('p', {}, withCommands(directory.Advice)),
    refusal && el('p', { class: 'error' }, withCommands(sentence(refusal))),
  ].filter(Boolean);
  if (parts.map((part) => part.textContent).join('') !== byId('no-directory').textContent) {
    byId('no-directory').replaceChildren(...parts);
  }
}

/** The content of a view that cannot be shown without the directory. */
export const needsDirectory = (error) =>
  card('This needs the directory', el('p', {}, withCommands(sentence(error.detail ?? error.message))),
    el('p', {}, el('a', { href: '#overview' }, 'Show the state of this server')));
