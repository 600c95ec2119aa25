// Sends many small files in one request, because a request costs a browser more than a small file does. A batch is
// only the first try: each upload runs afterwards, and sends its file alone if the batch brought no answer for it.

import { TRANSIENT, headersOf } from './file-upload.js';
import { transmit } from './tus.js';

const MAX_FILES = 50;
const MAX_FILE_BYTES = 128 * 1024;
const MAX_BYTES = 512 * 1024; // leaves room for headers and encryption below the server's limit
const WORK_MS_PER_FILE = 1_000; // of a very slow server

/**
 * Removes the first item from a queue, and the following ones that can share its request. An item is {file, path,
 * batch}. Items can share a request if `batch` is the same text. It must be unset unless the person may read the files
 * there: after a lost answer, the page could not find out which are stored, and would store them all twice.
 */
export function takeBatch(queue) {
  let [count, bytes] = [0, 0];
  for (const { file, path, batch } of queue.slice(0, MAX_FILES)) {
    const isSmall = file && file.size <= MAX_FILE_BYTES && !path.endsWith('/');
    if (!batch || batch !== queue[0].batch || !isSmall || bytes + file.size > MAX_BYTES) {
      break;
    }
    count++;
    bytes += file.size;
  }
  return queue.splice(0, Math.max(1, count));
}

/**
 * Sends the files of FileUploads to their `target`, if there are several. Cancelling one of them ends the request.
 * Never throws.
 */
export async function sendBatch(uploads, target) {
  if (uploads.length < 2) {
    return;
  }
  const prepared = await Promise.allSettled(uploads.map((upload) => upload.toPart()));
  const parts = prepared.filter((part) => part.status === 'fulfilled').map(({ value }) => value)
    .filter(({ signal }) => !signal.aborted);
  const results = parts.length > 0 ? await send(parts, target).catch(() => []) : [];
  parts.forEach(({ settle }, index) => settle(TRANSIENT.includes(results[index]?.Status) ? null : results[index]));
}

async function send(parts, target) {
  const boundary = crypto.getRandomValues(new Uint32Array(4)).join('-');
  const headOf = ({ path, headers }) =>
    Object.entries({ 'Content-Location': path, ...headers }).map(([name, value]) => `${name}: ${value}\r\n`).join('');
  const body = new Blob([
    ...parts.flatMap((part) => [`--${boundary}\r\n${headOf(part)}\r\n`, part.bytes, '\r\n']),
    `--${boundary}--\r\n`,
  ]);
  const headers = { ...headersOf(target), 'Content-Type': `multipart/mixed; boundary=${boundary}` };
  const request = await transmit('POST', `${target.url}?batch`, headers, body, {
    signal: AbortSignal.any(parts.map(({ signal }) => signal)),
    progress: (sent) =>
      parts.forEach(({ bytes, progress }) => progress(Math.floor(bytes.byteLength * sent / body.size))),
    workMs: parts.length * WORK_MS_PER_FILE,
  });
  return request.status === 200 ? JSON.parse(request.responseText).Results : [];
}
