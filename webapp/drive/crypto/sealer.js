// AES-256-GCM with a nonce that is an HMAC of the data: the one construction of the page "Encryption format".
// The Java package client.crypto implements the same format.

export const KEY_BYTES = 32;
export const SALT_BYTES = 32;
export const NO_SALT = new Uint8Array(SALT_BYTES);
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
/** How much longer the sealed bytes are than the plain ones. */
export const OVERHEAD = NONCE_BYTES + TAG_BYTES;

export const utf8 = (text) => new TextEncoder().encode(text);

export const random = (count) => crypto.getRandomValues(new Uint8Array(count));

export const toBase64 = (bytes) => btoa(String.fromCharCode(...bytes));

export const toBase64Url = (bytes) => toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/** Reads both alphabets of base64. */
export const fromBase64 = (text) =>
  Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (character) => character.charCodeAt(0));

export const sha256 = async (bytes) => new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));

export function join(...parts) {
  const joined = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let offset = 0;
  for (const part of parts) {
    joined.set(part, offset);
    offset += part.length;
  }
  return joined;
}

/** Returns 32 bytes of HKDF-SHA256. */
export async function derive(secret, salt, purpose) {
  const key = await crypto.subtle.importKey('raw', secret, 'HKDF', false, ['deriveBits']);
  return new Uint8Array(await crypto.subtle.deriveBits(
    { name: 'HKDF', hash: 'SHA-256', salt, info: utf8(`apidrive 1 ${purpose}`) },
    key,
    KEY_BYTES * 8,
  ));
}

/** Returns {seal, open}; both take a context and bytes. `open` returns null if anything is wrong with them. */
export async function createSealer(secret, salt, purpose) {
  const cipherKey = await crypto.subtle.importKey('raw', await derive(secret, salt, `${purpose} cipher`), 'AES-GCM',
    false, ['encrypt', 'decrypt']);
  const nonceKey = await crypto.subtle.importKey('raw', await derive(secret, salt, `${purpose} nonce`), {
    name: 'HMAC',
    hash: 'SHA-256',
  }, false, ['sign']);
  return {
    async seal(context, plain) {
      const contextLength = new Uint8Array(4);
      new DataView(contextLength.buffer).setUint32(0, context.length);
      const iv = new Uint8Array(await crypto.subtle.sign('HMAC', nonceKey, join(contextLength, context, plain)), 0,
        NONCE_BYTES);
      return join(iv, new Uint8Array(
        await crypto.subtle.encrypt({ name: 'AES-GCM', iv, additionalData: context }, cipherKey, plain),
      ));
    },
    open: (context, sealed) =>
      crypto.subtle.decrypt(
        { name: 'AES-GCM', iv: sealed.subarray(0, NONCE_BYTES), additionalData: context },
        cipherKey,
        sealed.subarray(NONCE_BYTES),
      ).then((plain) => new Uint8Array(plain), () => null),
  };
}
