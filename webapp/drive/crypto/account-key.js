// The key pair of a person, {privateKey, publicKey}, and the envelopes that it makes and opens. An unlock secret is a
// function that returns the sealer for a salt.

import { fromHex, toHex } from '../../shared/hex.js';
import { KEY_BYTES, SALT_BYTES, createSealer, fromBase64, join, random, sha256, toBase64Url, utf8 } from './sealer.js';
import { spaceKey } from './space-key.js';

const VERSION = 1;
const CURVE = { name: 'ECDH', namedCurve: 'P-256' };
const PUBLIC_KEY_BYTES = 65;
const SALT_END = 1 + SALT_BYTES;
const SENDER_END = SALT_END + PUBLIC_KEY_BYTES;
const ITERATIONS = 600_000; // what OWASP recommends for PBKDF2-HMAC-SHA256
const RECOVERY_KEY_BYTES = 16;
const FINGERPRINT_BYTES = 20;

const groupsOf = (bytes) => toHex(bytes).match(/.{4}/g);
const saltOf = (envelope) => envelope.subarray(1, SALT_END);

export const password = (text) => async (salt) => {
  const key = await crypto.subtle.importKey('raw', utf8(text.normalize('NFC')), 'PBKDF2', false, ['deriveBits']);
  return createSealer(
    await crypto.subtle.deriveBits({ name: 'PBKDF2', hash: 'SHA-256', salt, iterations: ITERATIONS }, key,
      KEY_BYTES * 8),
    salt,
    'password',
  );
};

/** Ignores case, spaces and hyphens; null if the text is not a recovery key. */
export function recoveryKey(text) {
  const digits = text.toUpperCase().replace(/[\s-]/g, '').replace(/^RK/, '');
  return /^[0-9A-F]{32}$/.test(digits) ? (salt) => createSealer(fromHex(digits), salt, 'recovery') : null;
}

export const newRecoveryKey = () => ['RK', ...groupsOf(random(RECOVERY_KEY_BYTES))].join('-').toUpperCase();

/** What people compare to be sure whose public key they have. */
export const fingerprint = async (publicKey) =>
  groupsOf((await sha256(publicKey)).subarray(0, FINGERPRINT_BYTES))
    .join(' ');

/** The public key that made the envelope of a space key, if the envelope opens. */
export const senderOf = (envelope) => envelope.subarray(SALT_END, SENDER_END);

export async function newKeyPair() {
  const pair = await crypto.subtle.generateKey(CURVE, true, ['deriveBits']);
  return {
    privateKey: fromBase64((await crypto.subtle.exportKey('jwk', pair.privateKey)).d),
    publicKey: new Uint8Array(await crypto.subtle.exportKey('raw', pair.publicKey)),
  };
}

export async function wrapPrivateKey(own, unlockSecret, salt = random(SALT_BYTES)) {
  return join([VERSION], salt, await (await unlockSecret(salt)).seal(own.publicKey, own.privateKey));
}

/** Returns the key pair; null if the unlock secret is wrong, or the public key was replaced. */
export async function openPrivateKey(publicKey, envelope, unlockSecret) {
  const privateKey = envelope[0] === VERSION
    && await (await unlockSecret(saltOf(envelope))).open(publicKey, envelope.subarray(SALT_END));
  return privateKey ? { privateKey, publicKey } : null;
}

export async function wrapSpaceKey(own, key, space, recipient, salt = random(SALT_BYTES)) {
  const sealer = await sharedSealer(own, recipient, salt);
  return join([VERSION], salt, own.publicKey,
    await sealer.seal(join(own.publicKey, recipient, utf8(space)), key.secret));
}

/** Returns the key of a space; null if the envelope is for another person or space, or was changed. */
export async function openSpaceKey(own, space, envelope) {
  const sender = senderOf(envelope);
  const sealer = envelope[0] === VERSION ? await sharedSealer(own, sender, saltOf(envelope)).catch(() => null) : null;
  const secret = await sealer?.open(join(sender, own.publicKey, utf8(space)), envelope.subarray(SENDER_END));
  return secret?.length === KEY_BYTES ? spaceKey(secret) : null;
}

async function sharedSealer(own, otherPublicKey, salt) {
  const privateKey = await crypto.subtle.importKey('jwk', {
    kty: 'EC',
    crv: CURVE.namedCurve,
    d: toBase64Url(own.privateKey),
    x: toBase64Url(own.publicKey.subarray(1, 1 + KEY_BYTES)),
    y: toBase64Url(own.publicKey.subarray(1 + KEY_BYTES)),
  }, CURVE, false, ['deriveBits']);
  const other = await crypto.subtle.importKey('raw', otherPublicKey, CURVE, false, []);
  return createSealer(await crypto.subtle.deriveBits({ name: 'ECDH', public: other }, privateKey, KEY_BYTES * 8), salt,
    'space key');
}
