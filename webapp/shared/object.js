// Reads the metadata of objects, deletes them, and builds their links.

import { Failure, SignedOut } from './transfer/failure.js';
import { csrfHeader } from './http.js';
import { secretHeader } from './transfer/secret.js';
import { TransientError, noAnswer } from './transfer/tus.js';
import { toHex } from './hex.js';
import { t } from './language.js';

export const MAX_FILES_IN_LINK = 100; // the page of the link makes requests for each
const ROOT = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
const HASH = /^([0-9a-f]{40}|[0-9a-f]{64}|[0-9a-f]{128})$/i;
const API = new URL('../api/drive/', import.meta.url);

/** The object does not exist. */
export class NotFound extends Error {
}

/** The URL of an object's bytes. `id` is its root or one of its hashes. */
export function address(id) {
  return new URL(`object/${id}`, API).href;
}

/** The URL of the page that shows an object. The same path works on every node. */
export function link(id) {
  return new URL(`../view/#${id}`, import.meta.url).href;
}

/** Whether the text can name an object. */
export function isId(text) {
  return ROOT.test(text) || HASH.test(text);
}

/**
 * Returns an object's {id, url, name, type, size, encoding, sha256, sha512}. `name` is null if it is unknown, `size`
 * if a proxy removed the header. Throws NotFound, or TransientError if a retry may help.
 */
export async function describe(id) {
  const answer = await request(address(id), 'HEAD');
  const field = (name) => answer.headers.get(name) ?? '';
  const digest = (algorithm) => {
    const base64 = new RegExp(`${algorithm}=:([^:]*):`).exec(field('Repr-Digest'))?.[1] ?? '';
    return toHex(Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0)));
  };
  return {
    id,
    url: address(id),
    name: fileName(field('Content-Disposition')),
    type: field('Content-Type'),
    size: answer.headers.has('Content-Length') ? Number(field('Content-Length')) : null,
    encoding: field('Content-Encoding'),
    sha256: digest('sha-256'),
    sha512: digest('sha-512'),
  };
}

/** Whether the server has the object; also true if the request fails. */
export function exists(id) {
  return request(address(id), 'HEAD').then(() => true, (failure) => !(failure instanceof NotFound));
}

/**
 * Deletes the object that this browser or account uploaded. Does nothing if it does not exist. Throws TransientError
 * and Failure.
 */
export async function remove(id) {
  await request(address(id), 'DELETE', secretHeader()).catch((failure) => {
    if (!(failure instanceof NotFound)) {
      throw failure;
    }
  });
}

async function request(url, method, headers = {}) {
  let answer;
  try {
    answer = await fetch(url, { method, headers: { Accept: '*/*', ...csrfHeader(), ...headers }, cache: 'no-store' });
  } catch {
    throw new TransientError(noAnswer());
  }
  if (answer.status === 429 || answer.status >= 500) {
    throw new TransientError(t('The servers that have the file do not answer.'));
  }
  if ([400, 404, 410].includes(answer.status)) {
    throw new NotFound();
  }
  if (answer.status === 401) {
    throw new SignedOut();
  }
  if (answer.status === 403 && method === 'DELETE') {
    throw new Failure(t('Only its uploader can delete it. If you uploaded it with an account, sign in.'));
  }
  if (!answer.ok) {
    throw new Failure(t('The server answered {status}.', { status: answer.status }));
  }
  return answer;
}

/** Reads the file name from Content-Disposition (RFC 6266); the extended form (RFC 8187) takes precedence. */
function fileName(disposition) {
  const extended = /;\s*filename\*=UTF-8''([^;]*)/i.exec(disposition);
  const simple = /;\s*filename="((?:[^"\\]|\\.)*)"/i.exec(disposition);
  if (extended) {
    return decodeURIComponent(extended[1]);
  }
  return simple ? simple[1].replace(/\\(.)/g, '$1') : null;
}
