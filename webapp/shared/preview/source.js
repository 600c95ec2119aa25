// Loads what a preview shows: the file itself, or a thumbnail, text or PDF that the server makes of it.

import { sentence } from '../format.js';
import { csrfHeader, httpError } from '../http.js';
import { t } from '../language.js';

const NOT_NOW = t('The preview cannot be loaded now. Try again in a moment.');
const GONE = t('This file is no longer here, or no longer shared with you.');

/** A file has no preview. The message tells the user why. */
export class NoPreview extends Error {}

export const withQuery = (url, query) => `${url}${url.includes('?') ? '&' : '?'}${query}`;

/** Resolves with the address of the plain bytes of a file. */
export const plainUrl = async (file, signal) =>
  file.url ?? file.load(signal).catch((failure) => {
    throw new NoPreview(failure.message);
  });

/** Resolves with the server's answer to `query` about a file. Sends nothing about an encrypted file. */
export async function converted(file, query, signal) {
  if (!file.url) {
    throw new NoPreview(t('This type of file has no preview when it is encrypted. Download it to open it.'));
  }
  if (file.isObject) {
    throw new NoPreview(t('This type of file has a preview only when it is in a folder. Download it to open it.'));
  }
  return request(withQuery(file.url, query), {}, signal);
}

/** Resolves with a successful answer. Throws NoPreview. */
export async function request(url, headers, signal) {
  const cache = headers.Range ? 'no-store' : 'default'; // Chromium cuts a range to the length of the cached version
  const answer = await fetch(url, { headers: { ...headers, ...csrfHeader() }, cache, signal }).catch(() => {
    throw new NoPreview(NOT_NOW);
  });
  if (answer.status === 415) {
    throw new NoPreview(sentence(httpError(answer.status, await answer.text()).message));
  }
  if (!answer.ok) {
    throw new NoPreview([403, 404, 410].includes(answer.status) ? GONE : NOT_NOW);
  }
  return answer;
}

/** Returns an address for a Blob that is valid until `signal` aborts. */
export function temporaryUrl(blob, signal) {
  signal.throwIfAborted();
  const url = URL.createObjectURL(blob);
  signal.addEventListener('abort', () => URL.revokeObjectURL(url));
  return url;
}
