// The keys of the signed-in account. Open keys are only in the memory of this page. The id of each space's key is
// saved in the browser, so that a server cannot later pass an encrypted space off as an ordinary one.

import { learnNames } from '../../shared/display-names.js';
import { drive, send } from '../../shared/http.js';
import { t } from '../../shared/language.js';
import * as envelopes from './account-key.js';
import { KEY_BYTES, fromBase64, random, toBase64 } from './sealer.js';
import { spaceKey } from './space-key.js';

const ROUTE = drive('encryption');
let reported = { Key: null, Spaces: [] }; // what the server says, unverified
let own = null;
const keys = new Map(); // accepted keys, by the name of their space
const offers = new Map(); // {key, sender, fingerprint} for keys that a member gave, until they are accepted
const seenIds = new Map(); // what is saved in the browser, in case it cannot save

const spaceUrl = (space) => `${ROUTE}/spaces/${encodeURIComponent(space)}`;
const reportedSpace = (space) => reported.Spaces.find(({ Name }) => Name === space);
const storageKey = (space) => `encrypted ${space}`;

/** Browsers offer Web Crypto only over https and on localhost. */
export const isSupported = Boolean(globalThis.crypto?.subtle);

export const hasKeyPair = () => reported.Key !== null;

export const isEncrypted = ({ Space }) => Boolean(reportedSpace(Space) || seenId(Space));

/** Whether this page can read the names in a space now. */
export const isReadable = (space) => ['plain', 'open'].includes(stateOf(space));

export const offerOf = (space) => offers.get(space);

export const ownFingerprint = () => envelopes.fingerprint(own.publicKey);

/** One of plain, keyChanged, unsupported, needsPassword, locked, offered, waiting and open. */
export function stateOf(space) {
  const id = reportedSpace(space)?.KeyId ?? null;
  return Object.entries({
    keyChanged: id !== seenId(space),
    plain: id === null,
    unsupported: !isSupported,
    needsPassword: !hasKeyPair(),
    locked: !own,
    open: keys.get(space)?.id === id,
    offered: offers.has(space),
    waiting: true,
  }).find(([, applies]) => applies)[0];
}

/** The key for a request; null in an ordinary space. Throws if the space is encrypted and not open. */
export function keyOf({ Space }) {
  const state = stateOf(Space);
  if (state !== 'plain' && state !== 'open') {
    throw new Error(t('These files are encrypted. Open them in the sidebar to unlock them.'));
  }
  return state === 'open' ? keys.get(Space) : null;
}

export async function loadKeys() {
  reported = await send('GET', ROUTE);
  reported.Spaces.filter(({ Name }) => !seenId(Name)).forEach(({ Name, KeyId }) => setSeenId(Name, KeyId));
  if (own && toBase64(own.publicKey) !== reported.Key?.PublicKey) {
    own = null;
  }
  await openEnvelopes();
}

/** Accepts what the server now reports about a space. */
export function forget(space) {
  setSeenId(space, null);
}

export async function unlock(password) {
  own = await openOwn('ByPassword', envelopes.password(password),
    t('That is not your encryption password. Try again.'));
  await openEnvelopes();
}

export async function recover(recoveryKey, password) {
  own = await openOwn('ByRecoveryKey', envelopes.recoveryKey(recoveryKey),
    t('That is not your recovery key. It begins with RK-. Try again.'));
  await changePassword(password);
}

export async function changePassword(password) {
  await send('PUT', `${ROUTE}/key`, await byPassword(own, password));
  await loadKeys();
}

export async function createKeyPair(password, recoveryKey) {
  const pair = await envelopes.newKeyPair();
  await send('POST', `${ROUTE}/key`, {
    ...await byPassword(pair, password),
    ByRecoveryKey: toBase64(await envelopes.wrapPrivateKey(pair, envelopes.recoveryKey(recoveryKey))),
  });
  own = pair;
  await loadKeys();
}

export async function startEncryption(space) {
  const key = await spaceKey(random(KEY_BYTES));
  await send('PUT', spaceUrl(space), await envelope(space, key, own.publicKey));
  setSeenId(space, key.id);
}

export async function stopEncryption(space) {
  await send('DELETE', spaceUrl(space));
  forget(space);
}

/** Returns {Name, PublicKey, HasKey} for each member. */
export async function members(space) {
  const { Entries } = await send('GET', `${spaceUrl(space)}/members`);
  await learnNames(Entries.map(({ Name }) => Name));
  return Entries;
}

export const give = (space, member) => putEnvelope(space, keyOf({ Space: space }), member);

/** Replaces the envelope of the sender by one of this account, which all its devices then trust. */
export const accept = (space) =>
  putEnvelope(space, offers.get(space).key, { Name: reported.Account, PublicKey: toBase64(own.publicKey) });

async function putEnvelope(space, key, { Name, PublicKey }) {
  await send('PUT', `${spaceUrl(space)}/members/${encodeURIComponent(Name)}`,
    await envelope(space, key, fromBase64(PublicKey)));
}

const envelope = async (space, key, recipient) => ({
  KeyId: key.id,
  PublicKey: toBase64(recipient),
  Envelope: toBase64(await envelopes.wrapSpaceKey(own, key, space, recipient)),
});

const byPassword = async (pair, password) => ({
  PublicKey: toBase64(pair.publicKey),
  ByPassword: toBase64(await envelopes.wrapPrivateKey(pair, envelopes.password(password))),
});

async function openOwn(name, unlockSecret, failure) {
  const pair = unlockSecret
    && await envelopes.openPrivateKey(fromBase64(reported.Key.PublicKey), fromBase64(reported.Key[name]),
      unlockSecret);
  if (!pair) {
    throw new Error(failure);
  }
  return pair;
}

async function openEnvelopes() {
  const unopened = reported.Spaces.filter(({ Name, KeyId }) => own && keys.get(Name)?.id !== KeyId);
  for (const { Name, KeyId, Sender, Envelope } of unopened) {
    const bytes = fromBase64(Envelope ?? '');
    const key = await envelopes.openSpaceKey(own, Name, bytes);
    const sender = envelopes.senderOf(bytes);
    if (key?.id !== KeyId) {
      offers.delete(Name);
    } else if (toBase64(sender) === toBase64(own.publicKey)) {
      keys.set(Name, key);
    } else {
      offers.set(Name, { key, sender: Sender, fingerprint: await envelopes.fingerprint(sender) });
    }
  }
}

function seenId(space) {
  try {
    return seenIds.get(space) ?? localStorage.getItem(storageKey(space));
  } catch {
    return null;
  }
}

function setSeenId(space, id) {
  seenIds.set(space, id);
  try {
    localStorage[id ? 'setItem' : 'removeItem'](storageKey(space), id);
  } catch {
    // without storage, the id is remembered only while the page is open
  }
}
