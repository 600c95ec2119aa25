// The key of an encrypted space, and the encryption of names.

import { toHex } from '../../shared/hex.js';
import { t } from '../../shared/language.js';
import { NO_SALT, createSealer, derive, fromBase64, join, toBase64, toBase64Url, utf8 } from './sealer.js';

const KEY_ID_BYTES = 16;
const KEY_ID_BYTES_IN_NAME = 4; // lets the server refuse names under an earlier key
const MAX_NAME_BYTES = 720; // the most whose encrypted form fits into 1,024 bytes
const NAME_BLOCK_BYTES = 16; // names are padded, to hide their exact length
const NO_CONTEXT = new Uint8Array();

/** Returns {secret, id, encryptPath, decryptPath}. `decryptPath` gives null unless all names are valid. */
export async function spaceKey(secret) {
  const names = await createSealer(secret, NO_SALT, 'name');
  const id = (await derive(secret, NO_SALT, 'key id')).subarray(0, KEY_ID_BYTES);
  const suffix = `.${toHex(id.subarray(0, KEY_ID_BYTES_IN_NAME))}.e1`;

  async function encryptName(name) {
    const bytes = utf8(name);
    if (bytes.length > MAX_NAME_BYTES) {
      throw new Error(
        t('The name of an encrypted file or folder has at most {count} bytes.', { count: MAX_NAME_BYTES }),
      );
    }
    const padding = new Uint8Array((NAME_BLOCK_BYTES - bytes.length % NAME_BLOCK_BYTES) % NAME_BLOCK_BYTES);
    return toBase64Url(await names.seal(NO_CONTEXT, join(bytes, padding))) + suffix;
  }

  /** Accepts only the one form that encryptName gives, so two entries never have the same plain name. */
  async function decryptName(stored) {
    const padded = await names.open(NO_CONTEXT, fromBase64(stored.replace(suffix, '')));
    const name = new TextDecoder('utf-8', { ignoreBOM: true }).decode(padded ?? NO_CONTEXT).replaceAll('\0', '');
    if (/^\.{0,2}$|\//.test(name) || await encryptName(name) !== stored) {
      throw new Error('not a name under this key');
    }
    return name;
  }

  return {
    secret,
    id: toBase64(id),
    encryptPath: async (path) =>
      (await Promise.all(path.split('/').map((name) => name && encryptName(name))))
        .join('/'),
    decryptPath: (path) =>
      Promise.all(path.replace(/\/$/, '').split('/').map(decryptName))
        .then((plain) => plain.join('/') + (path.endsWith('/') ? '/' : ''), () => null),
  };
}
