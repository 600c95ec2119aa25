// Ids of chunks: GUIDs made of the first 16 bytes of the SHA-256, with version 8 and the variant set (RFC 9562, 5.8).

import { fromHex, toHex } from '../shared/hex.js';

export const ID_BYTES = 16;
export const MAX_CHUNK_BYTES = 65_536;
const GUID = /^\{?([0-9a-f]{8})-?([0-9a-f]{4})-?([0-9a-f]{4})-?([0-9a-f]{4})-?([0-9a-f]{12})\}?$/i;
const DOT_NET_ORDER = [3, 2, 1, 0, 5, 4, 7, 6, 8, 9, 10, 11, 12, 13, 14, 15];

/** Derives a chunk's 16-byte id from its 32-byte digest. */
export function idOf(digest) {
  const id = digest.slice(0, ID_BYTES);
  id[6] = id[6] & 0x0f | 0x80;
  id[8] = id[8] & 0x3f | 0x80;
  return id;
}

/** Whether the id is derived from the chunk's bytes (version 8). */
export function isDerived(id) {
  return id[6] >> 4 === 8;
}

/** Converts to or from .NET's byte order in BSON, in which the first three groups are little-endian. */
export function dotNet(id) {
  return Uint8Array.from(DOT_NET_ORDER, (from) => id[from]);
}

/** Parses a GUID into 16 bytes; returns null if the text is not a GUID. */
export function parseId(text) {
  const hyphens = text.split('-').length - 1;
  const braces = text.startsWith('{') || text.endsWith('}');
  const isWellFormed = hyphens === 4 ? !braces || text.length === 38 : hyphens === 0 && !braces;
  const match = isWellFormed ? GUID.exec(text) : null;
  return match && fromHex(match.slice(1).join(''));
}

/** Formats an id in upper case with hyphens, like the manifests of the original API Drive. */
export function formatId(id) {
  const hex = toHex(id).toUpperCase();
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-${hex.slice(12, 16)}-${hex.slice(16, 20)}-${hex.slice(20)}`;
}

export function equal(a, b) {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}
