// The requests of a resumable upload (tus 1.0), and their errors.

import { Failure, OverQuota, SignedOut } from './failure.js';
import { sentence } from '../format.js';
import { csrfHeader, httpError } from '../http.js';
import { t } from '../language.js';
import { secretHeader } from './secret.js';

const IDLE_TIMEOUT_MS = 60_000; // ms without progress or a response until a request is aborted
const UPLOADS = new URL('../../api/drive/upload', import.meta.url);
const HEADERS = { 'Tus-Resumable': '1.0.0' };

/** Says why a request has got no answer. */
export const noAnswer = () => (navigator.onLine ? t('The server does not answer.') : t('This device is offline.'));

/** An error that a retry may fix. `reason` is a sentence, and `seconds` the delay that the node asks for, if any. */
export class TransientError extends Error {
  constructor(reason, seconds) {
    super(reason);
    this.seconds = seconds;
  }
}

/** The upload is unknown to this node, or was abandoned. */
export class Gone extends Error {
}

/** A proxy refused the request body as too large. */
export class TooLarge extends Error {
}

/**
 * Starts an upload, with `options` as further metadata. Returns its status, {url, offset, until, object, key}:
 * `object` is null until it is complete, and only a private upload has a `key`.
 */
export function create(file, options, signal) {
  const field = ([name, value]) => `${name} ${btoa(String.fromCharCode(...new TextEncoder().encode(value)))}`;
  const metadata = Object.entries({ filename: file.name, ...(file.type && { filetype: file.type }), ...options })
    .map(field).join(',');
  return exchange('POST', UPLOADS, { 'Upload-Length': file.size, 'Upload-Metadata': metadata }, null, { signal });
}

/** Returns the status of an upload. */
export function fetchStatus(url, signal) {
  return exchange('HEAD', url, {}, null, { signal });
}

/** Sends a part at `offset` and returns the new status. Calls `progress` with the bytes of the part sent so far. */
export function send(url, offset, part, signal, progress) {
  return exchange('PATCH', url, { 'Content-Type': 'application/offset+octet-stream', 'Upload-Offset': offset }, part, {
    signal,
    progress,
  });
}

/** Cancels an upload. Errors are ignored, because the node expires the upload anyway. */
export function terminate(url) {
  return exchange('DELETE', url, {}, null, {}).catch(() => {});
}

async function exchange(method, url, headers, body, options) {
  const request = await transmit(method, url, { ...HEADERS, ...secretHeader(), ...headers }, body, options);
  return parseResponse(request, url, body !== null);
}

/**
 * Sends a request with XMLHttpRequest, because fetch does not report upload progress. Returns the answered request;
 * throws TransientError if there is no answer. `workMs` is extra time that the server may need.
 * @param {string} method
 * @param {string} url
 * @param {Record<string, string | number>} headers
 * @param {Blob | null} body
 * @param {{signal: AbortSignal, progress?: (sentBytes: number) => unknown, workMs?: number}} options
 * @returns {Promise<XMLHttpRequest>}
 */
export function transmit(method, url, headers, body, { signal, progress, workMs = 0 }) {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const request = new XMLHttpRequest();
    let timer;
    const resetTimer = () => {
      clearTimeout(timer);
      timer = setTimeout(() => request.abort(), IDLE_TIMEOUT_MS + workMs);
    };
    const stop = () => request.abort();
    const ended = (settle) => () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', stop);
      settle();
    };
    request.open(method, url);
    Object.entries({ ...csrfHeader(), ...headers })
      .forEach(([name, value]) => request.setRequestHeader(name, value));
    request.upload.onprogress = ({ loaded }) => {
      resetTimer();
      progress?.(loaded);
    };
    request.onload = ended(() => resolve(request));
    request.onabort = ended(() =>
      reject(signal?.aborted
        ? signal.reason
        : new TransientError(noAnswer()))
    );
    request.onerror = ended(() => reject(new TransientError(noAnswer())));
    signal?.addEventListener('abort', stop);
    resetTimer();
    request.send(body);
  });
}

/** The seconds that an answer asks the client to wait, if any. */
export function retryAfter(request) {
  const seconds = Number.parseInt(request.getResponseHeader('Retry-After'), 10);
  return Number.isNaN(seconds) ? undefined : seconds;
}

function parseResponse(request, url, isPart) {
  const field = (name) => request.getResponseHeader(name);
  const status = request.status;
  if (status >= 200 && status < 300) {
    const here = new URL(field('Location') ?? url, UPLOADS);
    return {
      url: here.pathname + here.search,
      offset: Number(field('Upload-Offset')),
      until: Date.parse(field('Upload-Expires')),
      object: field('Object-Location'),
      key: field('Apidrive-Key'),
    };
  }
  const isOurs = (field('Content-Type') ?? '').includes('problem+json');
  const reason = sentence(httpError(status, request.responseText).message);
  const refusal = [t('The server refused the file.'), reason].join(' ');
  if (status === 401) {
    throw new SignedOut();
  }
  if (status === 404 || status === 410) {
    throw new Gone(reason);
  }
  if (status === 413 && isPart && !isOurs) {
    throw new TooLarge(reason);
  }
  if (status === 507 && request.responseText.includes('problem:quota-exceeded')) {
    throw new OverQuota(refusal);
  }
  if (status === 507) {
    throw new Failure(t('This server is full. Upload the file to another server, or try again later.'));
  }
  if (status === 409) {
    throw new TransientError(t('The connection broke.'), 0);
  }
  if ([408, 423, 429].includes(status) || status >= 500) {
    throw new TransientError(reason, retryAfter(request));
  }
  throw new Failure(refusal);
}
