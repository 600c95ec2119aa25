// Encrypts and decrypts the content of a file: a header, then segments that authenticate their number and whether
// they are the last.

import { fileDigest } from '../../shared/digest.js';
import { fromHex, toHex } from '../../shared/hex.js';
import { t } from '../../shared/language.js';
import { OVERHEAD, SALT_BYTES, createSealer, derive, join, sha256, utf8 } from './sealer.js';

const MEDIA_TYPE = 'application/vnd.apidrive.encrypted';
const MAGIC = utf8('ADE1');
const SALT_END = MAGIC.length + SALT_BYTES;
const SHA256_BYTES = 32;
const HEADER_BYTES = SALT_END + SHA256_BYTES + OVERHEAD;
const SEGMENT_BYTES = 65_536;
const SEALED_SEGMENT_BYTES = SEGMENT_BYTES + OVERHEAD;
const SEGMENTS_AT_ONCE = 64; // read and encrypted together: 4 MiB
const MAX_HASHED_AT_ONCE = 32 * 1024 ** 2; // bytes; Web Crypto cannot hash in parts

const segmentsOf = (size) => Math.max(1, Math.ceil(size / SEGMENT_BYTES));
const segmentAt = (offset) => Math.floor(Math.max(0, offset - HEADER_BYTES) / SEALED_SEGMENT_BYTES);
const bytesOf = async (blob) => new Uint8Array(await blob.arrayBuffer());

export const plainSize = (storedSize) =>
  Math.max(0, storedSize - HEADER_BYTES - Math.ceil((storedSize - HEADER_BYTES) / SEALED_SEGMENT_BYTES) * OVERHEAD);

/**
 * Prepares a file for the path `target` in a space. The salt derives from the bytes, the time and the target of the
 * file: an interrupted upload can resume, a changed file gets a new key, and equal files look different.
 */
export async function encryptForUpload(key, file, target, signal) {
  const digest = file.size > MAX_HASHED_AT_ONCE
    ? fromHex(await fileDigest(file, signal))
    : await sha256(await file.arrayBuffer());
  const purpose = `salt ${file.lastModified} ${toHex(await sha256(utf8(target)))}`;
  return encrypt(key, file, digest, await derive(key.secret, digest, purpose));
}

/**
 * Returns the encrypted form of a file whose SHA-256 is `digest`. It is like a File, except that `slice` returns a
 * promise: only the bytes of the slice are encrypted. Its name identifies the bytes, and reveals nothing.
 */
export async function encrypt(key, file, digest, salt) {
  const sealer = await createSealer(key.secret, salt, 'file');
  const header = join(MAGIC, salt, await sealer.seal(MAGIC, digest));
  const count = segmentsOf(file.size);
  const size = HEADER_BYTES + file.size + count * OVERHEAD;

  async function sealSegments(first, end) {
    const plain = await bytesOf(file.slice(first * SEGMENT_BYTES, end * SEGMENT_BYTES));
    return new Blob(await Promise.all(Array.from({ length: end - first }, (_, index) =>
      sealer.seal(
        context(first + index, first + index === count - 1),
        plain.subarray(index * SEGMENT_BYTES, (index + 1) * SEGMENT_BYTES),
      ))));
  }

  async function slice(from = 0, to = size) {
    const first = segmentAt(from);
    const end = Math.min(count, segmentAt(to - 1) + 1);
    /** @type {BlobPart[]} */
    const parts = first === 0 ? [header] : [];
    for (let number = first; number < end; number += SEGMENTS_AT_ONCE) {
      parts.push(await sealSegments(number, Math.min(end, number + SEGMENTS_AT_ONCE)));
    }
    const start = first === 0 ? 0 : HEADER_BYTES + first * SEALED_SEGMENT_BYTES;
    return new Blob(parts).slice(from - start, to - start);
  }

  return { name: toHex(salt), type: MEDIA_TYPE, lastModified: 0, size, slice };
}

/** Decrypts a stream into a Blob, which the browser may keep on disk. Throws if the stored bytes were changed. */
export async function decrypt(key, stream, type) {
  const input = reader(stream);
  try {
    const header = await input.read(HEADER_BYTES);
    const sealer = await createSealer(key.secret, header.subarray(MAGIC.length, SALT_END), 'file');
    authentic(await sealer.open(header.subarray(0, MAGIC.length), header.subarray(SALT_END)));
    const blobs = [];
    const segments = [];
    let sealed = await input.read(SEALED_SEGMENT_BYTES);
    for (let number = 0; number === 0 || sealed.length > 0; number++) {
      const next = await input.read(SEALED_SEGMENT_BYTES);
      segments.push(authentic(await sealer.open(context(number, next.length === 0), sealed)));
      if (segments.length === SEGMENTS_AT_ONCE) {
        blobs.push(new Blob(segments.splice(0)));
      }
      sealed = next;
    }
    return new Blob([...blobs, ...segments], { type });
  } finally {
    input.cancel();
  }
}

function authentic(plain) {
  if (!plain) {
    throw new Error(t('The file cannot be decrypted. It was damaged or changed on the server.'));
  }
  return plain;
}

function context(number, isLast) {
  const bytes = new DataView(new ArrayBuffer(9));
  bytes.setBigUint64(0, BigInt(number));
  bytes.setUint8(8, isLast ? 1 : 0);
  return new Uint8Array(bytes.buffer);
}

/** Reads a stream in parts of a given length; only at its end is a part shorter. */
function reader(stream) {
  const source = stream.getReader();
  let rest = new Uint8Array();
  return {
    async read(length) {
      while (rest.length < length) {
        const { done, value } = await source.read();
        if (done) {
          break;
        }
        rest = join(rest, value);
      }
      const part = rest.subarray(0, length);
      rest = rest.subarray(length);
      return part;
    },
    cancel: () => source.cancel().catch(() => {}), // a broken stream has reported its error already
  };
}
