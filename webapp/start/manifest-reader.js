// Reads .apidrive files, including handwritten ones: members in any case, entries in any order, ids in any format,
// with or without sizes and digests. A file of 50 GB has a manifest of 170 MB, so the manifest is streamed, and an
// entry is stored as 56 bytes of typed arrays, not as an object. All of its content is untrusted.

import { DIGEST_BYTES } from '../shared/digest.js';
import { ID_BYTES, MAX_CHUNK_BYTES, equal, idOf, isDerived, parseId } from './chunk-id.js';
import { fromHex } from '../shared/hex.js';
import { t } from '../shared/language.js';
import { Failure } from '../shared/transfer/failure.js';

const MAX_ENTRY_CHARS = 1 << 20; // characters
const ENTRY_DEPTH = 2; // entries are in an array in an object

/** The chunks of all files of a manifest, in the sequence of their entries. */
class Entries {
  count = 0;
  orders = new Float64Array(1_024);
  sizes = new Int32Array(1_024); // -1: not known
  ids = new Uint8Array(1_024 * ID_BYTES);
  digests = new Uint8Array(1_024 * DIGEST_BYTES);
  isDigested = new Uint8Array(1_024);
  urls = new Int32Array(1_024);
  urlLists = [];
  #known = new Map();

  add(text) {
    const members = new Map(Object.entries(JSON.parse(text)).map(([name, value]) => [name.toLowerCase(), value]));
    const id = typeof members.get('id') === 'string' ? parseId(members.get('id')) : null;
    const order = members.get('order');
    const size = members.get('size') ?? -1;
    const digest = members.get('digest') ?? null;
    const invalid = (member) => () => t('An entry has no valid {member}.', { member });
    check(id, invalid('Id'));
    check(Number.isInteger(order) && order >= 0, invalid('Order'));
    check(Number.isInteger(size) && size >= -1 && size <= MAX_CHUNK_BYTES, invalid('Size'));
    check(digest === null || /^[0-9a-f]{64}$/i.test(digest), invalid('Digest'));
    const urls = [...members.keys()].filter((name) => /^url\d{1,6}$/.test(name)).map((name) => members.get(name))
      .filter((url) => typeof url === 'string' && url.trim() !== '');
    check(urls.length > 0, invalid('URL'));
    urls.forEach((url) =>
      check(/^https?:\/\//i.test(url) && URL.canParse(url), () => t('“{url}” is not an http or https URL.', { url }))
    );
    this.#grow();
    this.orders[this.count] = order;
    this.sizes[this.count] = size;
    this.ids.set(id, this.count * ID_BYTES);
    if (digest !== null) {
      const bytes = fromHex(digest);
      check(!isDerived(id) || equal(idOf(bytes), id),
        () => t('Part {order} has an Id that does not match its Digest.', { order }));
      this.digests.set(bytes, this.count * DIGEST_BYTES);
      this.isDigested[this.count] = 1;
    }
    const list = urls.join('\n');
    if (!this.#known.has(list)) {
      this.#known.set(list, this.urlLists.push(urls) - 1);
    }
    this.urls[this.count++] = this.#known.get(list);
  }

  #grow() {
    if (this.count === this.orders.length) {
      for (const name of ['orders', 'sizes', 'ids', 'digests', 'isDigested', 'urls']) {
        const larger = new this[name].constructor(this[name].length * 2);
        larger.set(this[name]);
        this[name] = larger;
      }
    }
  }
}

/** One file of a manifest: its chunks by order from 0. */
class Manifest {
  #entries;
  #entryOf;

  constructor(name, entries, indices) {
    this.name = name;
    this.count = indices.length;
    this.#entries = entries;
    this.#entryOf = new Int32Array(this.count).fill(-1);
    for (const entry of indices) {
      const order = entries.orders[entry];
      check(order < this.count && this.#entryOf[order] === -1,
        () => t('In “{name}”, a part is missing or appears twice.', { name }));
      this.#entryOf[order] = entry;
    }
  }

  id(order) {
    const at = this.#entryOf[order] * ID_BYTES;
    return this.#entries.ids.subarray(at, at + ID_BYTES);
  }

  /** The chunk's size in bytes; -1 if the manifest omits it. */
  size(order) {
    return this.#entries.sizes[this.#entryOf[order]];
  }

  /** The chunk's SHA-256; null if the manifest omits it. */
  digest(order) {
    const entry = this.#entryOf[order];
    return this.#entries.isDigested[entry]
      ? this.#entries.digests.subarray(entry * DIGEST_BYTES, (entry + 1) * DIGEST_BYTES)
      : null;
  }

  /** Whether the length and digest match all that the manifest records about the chunk. */
  accepts(order, length, digest) {
    const size = this.size(order);
    const expected = this.digest(order);
    const sizeMatches = size === -1 || size === length;
    const idMatches = !isDerived(this.id(order)) || equal(idOf(digest), this.id(order));
    const digestMatches = expected === null || equal(expected, digest);
    return sizeMatches && idMatches && digestMatches;
  }

  /** Counts the chunks that have neither a derived id nor a digest. */
  unverifiable() {
    return this.#ordersWhere((order) => !isDerived(this.id(order)) && this.digest(order) === null).length;
  }

  /** The file's size in bytes; null if the size of a chunk is unknown. */
  length() {
    let sum = 0;
    for (let order = 0; order < this.count; order++) {
      if (this.size(order) === -1) {
        return null;
      }
      sum += this.size(order);
    }
    return sum;
  }

  /** The distinct servers of all chunks. */
  servers() {
    const lists = new Set(this.#ordersWhere(() => true).map((order) => this.#entries.urls[this.#entryOf[order]]));
    return [...new Set([...lists].flatMap((list) => this.#entries.urlLists[list]).map((url) => new URL(url).origin))];
  }

  #ordersWhere(predicate) {
    const found = [];
    for (let order = 0; order < this.count; order++) {
      if (predicate(order)) {
        found.push(order);
      }
    }
    return found;
  }
}

/** Reads a manifest from a File and returns its files. Throws Failure. */
export async function readManifest(file) {
  const entries = new Entries();
  let skeleton;
  try {
    skeleton = JSON.parse(await skeletonOf(file, (text) => entries.add(text)));
  } catch (cause) {
    throw cause instanceof Failure
      ? cause
      : new Failure(t('This is not an .apidrive file: it is not JSON.'), { cause });
  }
  check(skeleton !== null && typeof skeleton === 'object' && !Array.isArray(skeleton) && Object.keys(skeleton)
    .length > 0, () => t('It names no file.'));
  const files = Object.entries(skeleton).map(([name, indices]) => {
    check(Array.isArray(indices) && indices.every(Number.isInteger),
      () => t('The value of “{name}” is not a list of parts.', { name }));
    return new Manifest(name, entries, indices);
  });
  check(files.reduce((sum, one) => sum + one.count, 0) === entries.count, () => t('A file name appears twice.'));
  return files;
}

/** Passes each entry to `onEntry` and returns the rest of the JSON, with each entry replaced by its index. */
async function skeletonOf(file, onEntry) {
  let skeleton = '';
  let entry = '';
  let count = 0;
  let depth = 0;
  let isString = false;
  let isEscaped = false;
  const reader = file.stream().pipeThrough(new TextDecoderStream('utf-8', { fatal: true })).getReader();
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    const text = piece.value;
    let from = 0;
    for (let i = 0; i < text.length; i++) {
      const character = text[i];
      if (isString) {
        isString = isEscaped || character !== '"';
        isEscaped = !isEscaped && character === '\\';
      } else if (character === '"') {
        isString = true;
      } else if (character === '{' || character === '[') {
        if (depth === ENTRY_DEPTH && character === '{') {
          skeleton += text.slice(from, i);
          from = i;
        }
        check(++depth < 64, () => t('It is nested too deeply.'));
      } else if (character === '}' || character === ']') {
        depth--;
        if (depth === ENTRY_DEPTH && character === '}') {
          onEntry(entry + text.slice(from, i + 1));
          entry = '';
          skeleton += count++;
          from = i + 1;
        }
      }
    }
    if (depth > ENTRY_DEPTH) {
      entry += text.slice(from);
      check(entry.length < MAX_ENTRY_CHARS, () => t('An entry is far too long.'));
    } else {
      skeleton += text.slice(from);
    }
  }
  return skeleton;
}

/** `describe` returns a sentence. It is a function, because a manifest has up to a million entries. */
function check(condition, describe) {
  if (!condition) {
    throw new Failure([t('This .apidrive file cannot be used.'), describe()].join(' '));
  }
}
