// The secret that proves to the server that this browser uploaded a file, and so may delete it.

import { toHex } from '../hex.js';

const KEY = 'secret';
const fresh = toHex(crypto.getRandomValues(new Uint8Array(32)));

export const secretHeader = () => ({ 'Apidrive-Secret': secret() });

function secret() {
  try {
    if (!/^[0-9a-f]{64}$/.test(localStorage.getItem(KEY))) {
      localStorage.setItem(KEY, fresh);
    }
    return localStorage.getItem(KEY);
  } catch {
    return fresh; // without storage the secret lasts as long as the list of uploads: until the page is closed
  }
}
