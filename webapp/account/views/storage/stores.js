// The list of stores, with their use and state.

import { technicalDetail } from '../technical-detail.js';
import { el } from '../../../shared/dom.js';
import { bytes, date } from '../../../shared/format.js';
import { button, cancelButton, confirmAction, doneButton, form, iconButton, openDialog,
  submit } from '../../../shared/forms.js';
import { send } from '../../../shared/http.js';
import { iconTile } from '../../../shared/icons.js';
import { t } from '../../../shared/language.js';
import { canReconnect, reconnect } from './add-store.js';
import { usableStores } from './policy.js';
import { PLACES } from './summary.js';

const KINDS = {
  member: ['screen', t('Computer')],
  object_store: ['bucket', t('For large files')],
  s3: ['bucket', t('S3 bucket')],
  webdav: ['globe', t('WebDAV server')],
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
  return row('server', PLACES.servers.counted(servers.length),
    failing > 0 ? ['warn', t('{count} not reachable', { count: failing })] : ['good', t('Working')], [
    stored(totalBytes(servers)),
  ], null,
    failing < servers.length
      && button(t('Check'), () => verify(t('Check the servers?'), servers, owner), 'quiet', t('Servers')));
}

function storeRow(store, stores, owner) {
  const [picture, kind] = KINDS[store.Kind];
  const isOwn = owner.scope.IsShared || !store.IsShared;
  const isUnused = store.Pieces === 0 && owner.policy && usableStores([store], owner.policy.Location) === 0;
  const facts = [
    kind,
    !isOwn && t('shared with all accounts'),
    isUnused ? t('unused') : stored(store.Bytes),
    store.Capacity !== null
    && t('{free} free of {all}', {
      free: bytes(Math.max(0, store.Capacity - store.Used)),
      all: bytes(store.Capacity),
    }),
  ];
  const failure = store.FailingSince
    && [
      t('Failing since {date}.', { date: date(store.FailingSince) }),
      ' ',
      store.Error ? technicalDetail(store.Error) : t('An administrator can see why.'),
    ];
  return row(picture, store.Name, stateOf(store), facts, failure, isOwn && [
    store.FailingSince && canReconnect(store, owner)
    && button(t('Sign in again'), () => reconnect(store, owner), 'quiet', store.Name),
    store.State === 'working' && store.Pieces > 0
    && button(t('Check'), () => verify(t('Check “{name}”?', { name: store.Name }), [store], owner), 'quiet',
      store.Name),
    store.State !== 'removing' && iconButton('delete', t('Remove'), store.Name, () => remove(store, stores, owner)),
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
    return State === 'failing' ? ['warn', t('Not working')] : ['', t('Being removed')];
  }
  if (Capacity !== null && Used >= NEARLY_FULL * Capacity) {
    return ['warn', Used >= Capacity ? t('Full') : t('Nearly full')];
  }
  return ['good', t('Working')];
}

const stored = (size) => t('{size} stored', { size: bytes(size) });

const totalBytes = (stores) => stores.reduce((sum, { Bytes }) => sum + Bytes, 0);

function verify(title, stores, { url }) {
  const dialog = openDialog(title);
  const text = t('The server reads all {size} from there, and repairs what is missing or damaged. '
    + 'It also does this regularly by itself.', { size: bytes(totalBytes(stores)) });
  dialog.show(form([el('p', {}, text)], [cancelButton(dialog), submit(t('Check now'))], async () => {
    for (const { Id } of stores) {
      await send('POST', `${url}/${Id}/verify`);
    }
    dialog.show(el('p', {}, t('The check has started. If it finds damage, this page shows the repair.')),
      doneButton(dialog));
  }));
}

function remove(store, stores, { url, policy, refresh }) {
  const rest = stores.filter((other) => other !== store);
  const isNeeded = policy && usableStores([store], policy.Location) > 0
    && usableStores(rest, policy.Location) < policy.DataPieces + policy.ParityPieces;
  const text = [
    store.Pieces > 0
      ? t('Its {size} move to other storage first. If you can, keep it '
        + 'working until it disappears from this list.', { size: bytes(store.Bytes) })
      : t('It holds no files.'),
    isNeeded && t('Too little storage is left without it: add more, or choose another place for your files.'),
  ];
  confirmAction(t('Remove “{name}”?', { name: store.Name }), text.filter(Boolean).join(' '), t('Remove'),
    () => send('DELETE', `${url}/${store.Id}`).then(refresh));
}
