// The list of stores, with their use and state.

import { el } from '../../../shared/dom.js';
import { bytes, date, plural, sentence } from '../../../shared/format.js';
import { button, confirmAction, doneButton, form, iconButton, openDialog, submit } from '../../../shared/forms.js';
import { send } from '../../../shared/http.js';
import { iconTile } from '../../../shared/icons.js';
import { canReconnect, reconnect } from './add-store.js';
import { usableStores } from './policy.js';

const KINDS = {
  member: ['screen', 'Computer'],
  object_store: ['bucket', 'For large files'],
  s3: ['bucket', 'S3 bucket'],
  webdav: ['globe', 'WebDAV server'],
  dropbox: ['cloud', 'Dropbox'],
  onedrive: ['cloud', 'OneDrive'],
  google: ['cloud', 'Google Drive'],
  box: ['cloud', 'Box'],
};
const NEARLY_FULL = 0.9;

/**
 * `owner` is that of add-store.js, with the `url` of its stores and, for a space, its `policy`. The servers are one
 * row, which appears only while they have pieces.
 */
export function storeList(stores, owner) {
  const servers = stores.filter(({ Kind, Pieces }) => Kind === 'server' && Pieces > 0);
  return el('ul', { class: 'rows stores' }, servers.length > 0 && serversRow(servers, owner),
    stores.filter(({ Kind }) => Kind !== 'server').map((store) => storeRow(store, stores, owner)));
}

function serversRow(servers, owner) {
  const failing = servers.filter(({ State }) => State === 'failing').length;
  return row('server', plural(servers.length, 'server'),
    failing > 0 ? ['warn', `${failing} not reachable`] : ['good', 'Working'], [`${bytes(totalBytes(servers))} stored`],
    null,
    failing < servers.length && button('Check', () => verify('the servers', servers, owner), 'quiet', 'the servers'));
}

function storeRow(store, stores, owner) {
  const [picture, kind] = KINDS[store.Kind];
  const isOwn = owner.scope.IsShared || !store.IsShared;
  const isUnused = store.Pieces === 0 && owner.policy && usableStores([store], owner.policy.Location) === 0;
  const facts = [
    isOwn ? kind : `${kind}, shared with all accounts`,
    isUnused ? 'unused' : `${bytes(store.Bytes)} stored`,
    store.Capacity !== null && `${bytes(Math.max(0, store.Capacity - store.Used))} free of ${bytes(store.Capacity)}`,
  ];
  const failure = store.FailingSince
    && sentence(`Since ${date(store.FailingSince)}: ${store.Error ?? 'an administrator can see why'}`);
  return row(picture, store.Name, stateOf(store), facts, failure, isOwn && [
    store.FailingSince && canReconnect(store, owner)
    && button('Sign in again', () => reconnect(store, owner), 'quiet', store.Name),
    store.State === 'working' && store.Pieces > 0
    && button('Check', () => verify(`“${store.Name}”`, [store], owner), 'quiet', store.Name),
    store.State !== 'removing' && iconButton('delete', 'Remove', store.Name, () => remove(store, stores, owner)),
  ]);
}

const row = (picture, name, [kind, state], facts, failure, actions) =>
  el('li', {}, iconTile(picture),
    el('div', {}, el('p', {}, el('b', {}, name), el('span', { class: `badge ${kind}` }, state)),
      el('small', {}, facts.filter(Boolean).join(' · ')), failure && el('small', { class: 'error' }, failure)),
    el('div', { class: 'actions' }, actions));

/** @returns {[string, string]} the CSS class and the text of a badge */
function stateOf({ State, Capacity, Used }) {
  if (State !== 'working') {
    return State === 'failing' ? ['warn', 'Not working'] : ['', 'Being removed'];
  }
  if (Capacity !== null && Used >= NEARLY_FULL * Capacity) {
    return ['warn', Used >= Capacity ? 'Full' : 'Nearly full'];
  }
  return ['good', 'Working'];
}

const totalBytes = (stores) => stores.reduce((sum, { Bytes }) => sum + Bytes, 0);

function verify(name, stores, { url }) {
  const dialog = openDialog(`Check ${name}?`);
  const text = `The server reads all ${bytes(totalBytes(stores))} from there, and repairs what is missing or damaged. `
    + 'It also does this regularly by itself.';
  dialog.show(form([el('p', {}, text)], [button('Cancel', dialog.close), submit('Check now')], async () => {
    for (const { Id } of stores) {
      await send('POST', `${url}/${Id}/verify`);
    }
    dialog.show(el('p', {}, 'The check has started. If it finds damage, this page shows the repair.'),
      doneButton(dialog));
  }));
}

function remove(store, stores, { url, policy, refresh }) {
  const rest = stores.filter((other) => other !== store);
  const isNeeded = policy && usableStores([store], policy.Location) > 0
    && usableStores(rest, policy.Location) < policy.DataPieces + policy.ParityPieces;
  const text = [
    store.Pieces > 0
      ? `Its ${bytes(store.Bytes)} move to other storage first. If you can, keep it `
        + 'working until it disappears from this list.'
      : 'It holds no files.',
    isNeeded && 'Too little storage is left without it: add more, or choose another place for your files.',
  ];
  confirmAction(`Remove “${store.Name}”?`, text.filter(Boolean).join(' '), 'Remove',
    () => send('DELETE', `${url}/${store.Id}`).then(refresh));
}
