// What the Files page does differently in an encrypted space. Items always have plain names and paths; they are
// encrypted just before a request.

import { urlOf } from '../shared/shares.js';
import { el } from '../shared/dom.js';
import { bytes } from '../shared/format.js';
import { exchange } from '../shared/http.js';
import { t } from '../shared/language.js';
import { temporaryUrl } from '../shared/preview/source.js';
import { toast, toastFailure } from '../shared/toast.js';
import { decrypt, encryptForUpload, plainSize } from './crypto/content.js';
import { isEncrypted, keyOf } from './crypto/keyring.js';

const MAX_PREVIEW_BYTES = 100_000_000; // a preview starts only when the whole file is decrypted
const NOTICEABLE_BYTES = 10_000_000; // a smaller download starts without a message
const DOWNLOAD_LIFETIME = 600_000; // ms in which the browser can save a decrypted file
const UNREADABLE = t('(unreadable name)');
const UNKNOWN_TYPE = 'application/octet-stream';
// The server knows no types, so the name decides. SVG and HTML are missing: their URLs would belong to this site.
const TYPES = new Map(
  Object.entries({
    jpg: 'image/jpeg',
    jpeg: 'image/jpeg',
    png: 'image/png',
    gif: 'image/gif',
    webp: 'image/webp',
    avif: 'image/avif',
    mp4: 'video/mp4',
    mov: 'video/quicktime',
    webm: 'video/webm',
    mp3: 'audio/mpeg',
    m4a: 'audio/mp4',
    ogg: 'audio/ogg',
    flac: 'audio/flac',
    wav: 'audio/wav',
    pdf: 'application/pdf',
    txt: 'text/plain',
  }),
);

const typeOf = (name) => TYPES.get(/\.(\w+)$/.exec(name)?.[1].toLowerCase()) ?? UNKNOWN_TYPE;

/**
 * The space and path of an item as the server knows them. Throws if the space is locked.
 * @param {import('./address.js').Place} item
 */
export const stored = async ({ Space, Path, at }) => ({
  Space,
  at,
  Path: await keyOf({ Space })?.encryptPath(Path) ?? Path,
});

/** The path to show for one that the server knows. */
export async function plainPath(Space, path) {
  const key = keyOf({ Space });
  return key && path ? await key.decryptPath(path) ?? UNREADABLE : path;
}

/** Decrypts the member `field`, Name or Path, of the entries of a listing. Leaves out those that are not valid. */
export async function decryptEntries(place, entries, field) {
  const key = keyOf(place);
  if (!key) {
    return entries;
  }
  const plain = await Promise.all(entries.map((entry) => key.decryptPath(entry[field])));
  return entries.flatMap((
    entry,
    index,
  ) => (plain[index] === null
    ? []
    : {
      ...entry,
      [field]: plain[index],
      ...entry.ETag && { Size: plainSize(entry.Size), MediaType: typeOf(plain[index]) },
    })
  );
}

/** The member `encrypt` for the target of a FileUpload; null in an ordinary space. */
export const uploadEncryption = (place) => (isEncrypted(place)
  ? {
    file: (file, path, signal) => encryptForUpload(keyOf(place), file, path, signal),
    path: (path) => keyOf(place).encryptPath(path),
  }
  : null);

/** Downloads and decrypts a file, or one of its earlier versions, and hands it to the browser. */
export async function saveDecrypted(file, version) {
  const isNoticeable = file.Size > NOTICEABLE_BYTES;
  try {
    if (isNoticeable) {
      toast(t('Decrypting “{name}”… Keep this page open.', { name: file.Name }), { stays: true });
    }
    const href = URL.createObjectURL(await decrypted(file, UNKNOWN_TYPE, version));
    el('a', { href, download: file.Name }).click();
    setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_LIFETIME);
    if (isNoticeable) {
      toast(t('“{name}” is decrypted.', { name: file.Name }));
    }
  } catch (failure) {
    toastFailure(failure, t('“{name}” could not be downloaded.', { name: file.Name }));
  }
}

/** Describes an encrypted file for the viewer. */
export const viewable = (file) => ({
  ...file,
  save: () => saveDecrypted(file),
  async load(signal) {
    if (file.Size > MAX_PREVIEW_BYTES) {
      throw new Error(
        t('Encrypted files of more than {size} have no preview. Download it to open it.', {
          size: bytes(MAX_PREVIEW_BYTES),
        }),
      );
    }
    return temporaryUrl(await decrypted(file, file.MediaType, null, signal), signal);
  },
});

/** Downloads and decrypts a file into a Blob of this type. */
export async function decrypted(file, type, version, signal) {
  const query = new URLSearchParams({ ...version && { version }, ...file.at && { at: file.at } });
  const { body } = await exchange('GET', `${urlOf(await stored(file))}?${query}`);
  return decrypt(keyOf(file), body.pipeThrough(new TransformStream(), { signal }), type);
}
