// Requests for files and folders. An item is an entry of a listing with its Space and Path, and a `key` that is
// unique in its view.

import { isFolder, urlOf } from '../shared/shares.js';
import { withoutFinderFiles } from '../shared/finder.js';
import { send } from '../shared/http.js';
import { keyInParent, parentOf } from './address.js';
import { plainSize } from './crypto/content.js';
import { isEncrypted } from './crypto/keyring.js';
import { decryptEntries, stored } from './encrypted.js';

const FOLDER_PAGE = 10_000; // entries; the most that may be asked for. A page also ends by its size
const TRASH_PAGE = 1_000;
const THUMBNAIL_TYPES = /^image\/(jpeg|png|gif)\b/;

export const fileUrl = (item, query) => `${urlOf(item)}?${Object.entries(query)
  .map(([name, value]) => (value === true ? name : `${name}=${encodeURIComponent(value)}`)).join('&')}`;

const request = async (method, item, query) => send(method, fileUrl(await stored(item), query));

/** Whether the server can copy and move between two places. It cannot encrypt or decrypt. */
export const canTransfer = (from, to) => from.Space === to.Space || !(isEncrypted(from) || isEncrypted(to));

/** Null if the server makes no thumbnail of this file. */
export const thumbnailUrl = (file, size) => (!isEncrypted(file) && THUMBNAIL_TYPES.test(file.MediaType)
  ? fileUrl(file, { thumbnail: size, tag: file.ETag.replaceAll('"', '') }) : null);

export const childOf = ({ Space, Path }, name, asFolder) => ({ Space, Path: Path + name + (asFolder ? '/' : '') });

/** Returns {items, Rights, unreadable}; the last counts the names that cannot be decrypted. */
export async function listFolder(folder) {
  const { Entries, Rights } = await allPages(folder, { limit: FOLDER_PAGE });
  const readable = await decryptEntries(folder, Entries, 'Name');
  const items = withoutFinderFiles(readable);
  for (const item of items) {
    const key = item.Kind === 'folder' ? `${item.Name}/` : item.Name;
    Object.assign(item, { key, Space: folder.Space, Path: folder.Path + key, Rights });
  }
  return { items, Rights, unreadable: Entries.length - readable.length };
}

/** Returns {entries, unreadable}; the last counts the paths that cannot be decrypted. */
export async function listTrash(Space) {
  const { Entries } = await allPages({ Space, Path: '' }, { trash: true, limit: TRASH_PAGE });
  const entries = (await decryptEntries({ Space }, Entries, 'Path')).map((entry) => ({ ...entry, Space }));
  return { entries, unreadable: Entries.length - entries.length };
}

export const info = (file) => request('GET', file, { info: true });

export const versions = async (file) => (await allPages(file, { versions: true })).Entries
  .map((version) => (isEncrypted(file) ? { ...version, Size: plainSize(version.Size) } : version));

export const move = async (item, to) => request('POST', item, { move: (await stored(to)).Path, space: to.Space });

export const copy = async (item, to) => request('POST', item, { copy: (await stored(to)).Path, space: to.Space });

export const restoreVersion = async (file, version) => request('POST', file,
  { copy: (await stored(file)).Path, version, overwrite: true });

export const deleteVersion = (file, version) => request('DELETE', file, { version });

export const trash = (item) => request('POST', item, { trash: true });

export const restore = (item) => send('POST', fileUrl({ ...item, Path: '' }, { restore: item.Number }));

export const deleteForever = (item) => send('DELETE', fileUrl({ ...item, Path: '' }, { trash: item.Number }));

/** The address of a file, or of a zip of a folder or of several items in one folder. */
export async function downloadUrl(items) {
  if (items.length === 1) {
    return fileUrl(items[0], isFolder(items[0]) ? { zip: true } : { download: true });
  }
  const folder = parentOf(items[0]);
  const { Query } = await send('POST', fileUrl(folder, { zip: true }), { Names: items.map(keyInParent) });
  return `${urlOf(folder)}?${Query}`;
}

async function allPages(item, query) {
  let page = await request('GET', item, query);
  const { Entries } = page;
  while (page.Next !== null) {
    page = await request('GET', item, { ...query, after: page.Next });
    Entries.push(...page.Entries);
  }
  return { ...page, Entries };
}
