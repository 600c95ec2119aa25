// What an object is, as this node tells, and the link by which it is shared.

import { Failure, SignedOut } from './exchange.js';
import { csrfHeader } from './http.js';
import { secretHeader } from './secret.js';
import { Passing } from './tus.js';
import { toHex } from './chunk-id.js';

const ROOT = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
const HASH = /^([0-9a-f]{40}|[0-9a-f]{64}|[0-9a-f]{128})$/i;
const API = new URL('../api/drive/', import.meta.url);

/** There is none. */
export class Unknown extends Error {
}

/** The address of its bytes; of its root, or one of its hashes. */
export function address(id) {
  return new URL(`object/${id}`, API).href;
}

/** The address of the page that shows it, on this node; on any other the same follows that one's own. */
export function link(id) {
  return new URL(`../view/#${id}`, import.meta.url).href;
}

/** Whether the text can name an object. */
export function isId(text) {
  return ROOT.test(text) || HASH.test(text);
}

/**
 * What the object is: {id, url, name, type, size, sha256, sha512}; its name is null where nobody knows it, its size
 * where a proxy keeps it back. Throws Unknown, and Passing where asking again may help.
 */
export async function describe(id) {
  const answer = await asked(address(id), 'HEAD');
  const field = (name) => answer.headers.get(name) ?? '';
  const digest = (algorithm) => {
    const base64 = new RegExp(`${algorithm}=:([^:]*):`).exec(field('Repr-Digest'))?.[1] ?? '';
    return toHex(Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0)));
  };
  return { id, url: address(id), name: fileName(field('Content-Disposition')), type: field('Content-Type'),
    size: answer.headers.has('Content-Length') ? Number(field('Content-Length')) : null,
    sha256: digest('sha-256'), sha512: digest('sha-512') };
}

/** Whether the server has the object; true also if it cannot tell now. */
export function exists(id) {
  return asked(address(id), 'HEAD').then(() => true, (failure) => !(failure instanceof Unknown));
}

/** Deletes the object that this browser or account uploaded. Does nothing if it does not exist. Throws Passing and Failure. */
export async function remove(id) {
  await asked(address(id), 'DELETE', secretHeader()).catch((failure) => {
    if (!(failure instanceof Unknown)) {
      throw failure;
    }
  });
}

async function asked(url, method, headers = {}) {
  let answer;
  try {
    answer = await fetch(url, { method, headers: { Accept: '*/*', ...csrfHeader(), ...headers }, cache: 'no-store' });
  } catch {
    throw new Passing(navigator.onLine ? 'the server does not answer' : 'this device is offline');
  }
  if (answer.status === 429 || answer.status >= 500) {
    throw new Passing('servers that have the file do not answer');
  }
  if ([400, 404, 410].includes(answer.status)) {
    throw new Unknown();
  }
  if (answer.status === 401) {
    throw new SignedOut();
  }
  if (answer.status === 403 && method === 'DELETE') {
    throw new Failure('only its uploader can delete it. If you uploaded it with an account, sign in.');
  }
  if (!answer.ok) {
    throw new Failure(`the server refused it (${answer.status})`);
  }
  return answer;
}

/** RFC 6266; the extended form, RFC 8187, counts. */
function fileName(disposition) {
  const extended = /;\s*filename\*=UTF-8''([^;]*)/i.exec(disposition);
  const simple = /;\s*filename="((?:[^"\\]|\\.)*)"/i.exec(disposition);
  return extended ? decodeURIComponent(extended[1]) : simple ? simple[1].replace(/\\(.)/g, '$1') : null;
}
