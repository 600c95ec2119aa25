// SHA-256 with Web Crypto. Browsers do not offer it to remote pages over plain http; those use a slower library, so
// that every chunk is still verified.

import { fromHex } from './hex.js';

export const DIGEST_BYTES = 32;
const PART_BYTES = 1024 ** 2;
const subtle = globalThis.crypto?.subtle;
const library = subtle ? null : import('../lib/js-sha256.js');

/** Returns the 32-byte SHA-256 of the data. */
export async function digestOf(data) {
  if (subtle) {
    return new Uint8Array(await subtle.digest('SHA-256', data));
  }
  await library; // no top-level await: a worker that is still loading loses its messages
  return new Uint8Array(globalThis.sha256.arrayBuffer(data));
}

/** Returns the SHA-256 of a file of any size, in hex. Uses the library, because Web Crypto cannot hash in parts. */
export function fileDigest(file, signal) {
  return rangeDigest(file, 0, file.size, signal);
}

/** Returns the hash in the ETag of a file with these bytes. `partSizes` is undefined unless it came in parts. */
export async function fileTag(file, partSizes, signal) {
  if (!partSizes) {
    return fileDigest(file, signal);
  }
  const hashes = [];
  let offset = 0;
  for (const size of partSizes) {
    hashes.push(fromHex(await rangeDigest(file, offset, offset + size, signal)));
    offset += size;
  }
  return `${await fileDigest(new Blob(hashes), signal)}-${partSizes.length}`;
}

async function rangeDigest(file, from, to, signal) {
  await import('../lib/js-sha256.js');
  const hash = globalThis.sha256.create();
  for (let offset = from; offset < to; offset += PART_BYTES) {
    signal.throwIfAborted();
    hash.update(await (await file.slice(offset, Math.min(to, offset + PART_BYTES))).arrayBuffer());
  }
  return hash.hex();
}
