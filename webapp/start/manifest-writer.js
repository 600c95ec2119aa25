// Writes .apidrive files as the command line does: the original's members, then Size and Digest; one line per chunk.

import { MAX_CHUNK_BYTES, formatId, idOf } from './chunk-id.js';
import { toHex } from '../shared/hex.js';
import { DIGEST_BYTES } from '../shared/digest.js';

const ENTRIES = 4_096; // per Blob: the browser moves Blobs to disk when there are many

/** Builds a manifest Blob from the concatenated digests of the chunks. `urlsOf(order)` returns a chunk's URLs. */
export function manifestOf(name, size, digests, urlsOf) {
  const count = digests.length / DIGEST_BYTES;
  /** @type {BlobPart[]} */
  const parts = [`{${JSON.stringify(name)}:[`];
  for (let from = 0; from < count; from += ENTRIES) {
    let text = '';
    for (let order = from; order < Math.min(count, from + ENTRIES); order++) {
      const digest = digests.subarray(order * DIGEST_BYTES, (order + 1) * DIGEST_BYTES);
      const bytes = Math.min(MAX_CHUNK_BYTES, size - order * MAX_CHUNK_BYTES);
      const urls = urlsOf(order).map((url, i) => `"URL${i + 1}":${JSON.stringify(url)},`).join('');
      text += `\n${order > 0 ? ',' : ''}{"Id":"${formatId(idOf(digest))}","Order":${order},${urls}`
        + `"Size":${bytes},"Digest":"${toHex(digest)}"}`;
    }
    parts.push(new Blob([text]));
  }
  parts.push(']}\n');
  return new Blob(parts, { type: 'application/json' });
}
