// Requests for files and folders. An item is an entry of a listing with its Space and Path, and a `key` that is
// unique in its view. An item with `at` stands for the file or folder as it was at that time.

import { learnNames } from '../shared/display-names.js';
import { isFolder, nameOf, urlOf } from '../shared/shares.js';
import { withoutFinderFiles } from '../shared/finder.js';
import { drive, encodePath, send } from '../shared/http.js';
import { t } from '../shared/language.js';
import { isFragile } from '../shared/names.js';
import { withPlainPaths } from '../shared/rewind/effects.js';
import { keyInParent, parentOf } from './address.js';
import { plainSize } from './crypto/content.js';
import { isEncrypted, isReadable } from './crypto/keyring.js';
import { decryptEntries, plainPath, stored } from './encrypted.js';
import { placeMount } from './mounts.js';

/** @import { Place } from './address.js' */

/** @typedef {Record<string, string | number | boolean>} Query A parameter that is true is sent without a value. */

const FOLDER_PAGE = 10_000; // entries; the most that may be asked for. A page also ends by its size
const REFUSALS = [400, 414, 431]; // with which a web server refuses a path
const TRASH_PAGE = 1_000;

const ids = new Map(); // of the listed items whose paths are fragile, by idKey
const idKey = (item) => `${urlOf(item)} ${item.at}`;

/**
 * Names an item by its id if a web server may refuse its path.
 * @param {Place} item
 * @param {Query} [query]
 */
export function fileUrl(item, query) {
  const id = ids.get(idKey(item));
  const parameters = { ...query, ...id && { id }, ...item.at && { at: item.at } };
  return `${urlOf(id ? { ...item, Path: '' } : item)}?${
    Object.entries(parameters)
      .map(([name, value]) => (value === true ? name : `${name}=${encodeURIComponent(value)}`)).join('&')
  }`;
}

/**
 * Lets fileUrl use the id of an item from a listing or a search.
 * @param {Place & {Id?: string}} item
 */
export function rememberId(item) {
  if (isFragile(item.Path) && !isEncrypted(item)) {
    ids.set(idKey(item), item.Id);
  }
}

/**
 * @param {import('../shared/http.js').Method} method
 * @param {Place} item
 * @param {Query} query
 */
const request = async (method, item, query) => {
  await learnNames([item.Space]);
  return send(method, fileUrl(await stored(item), query));
};

/**
 * Whether the server can copy and move between two places. It cannot encrypt or decrypt, and a mount stays in its
 * space.
 * @param {Place} from
 * @param {Place} to
 */
export const canTransfer = (from, to) =>
  from.Space === to.Space || !(from.mount || isEncrypted(from) || isEncrypted(to));

/**
 * Null if the server makes no thumbnail of this file.
 * @param {Place & {HasThumbnail?: boolean, ETag: string}} file
 * @param {number} size
 */
export const thumbnailUrl = (file, size) => (!isEncrypted(file) && file.HasThumbnail
  ? fileUrl(file, { thumbnail: size, tag: file.ETag.replaceAll('"', '') })
  : null);

/**
 * @param {Place} folder
 * @param {string} name
 * @param {boolean} [asFolder]
 */
export const childOf = ({ Space, Path }, name, asFolder) => ({ Space, Path: Path + name + (asFolder ? '/' : '') });

/**
 * Returns {items, Rights, Tag, unreadable}; the last counts the names that cannot be decrypted.
 * @param {Place} folder
 */
export async function listFolder(folder) {
  const list = () => allPages(folder, { limit: FOLDER_PAGE });
  const { Entries, Rights, Tag } = await list().catch(async (failure) => {
    if (!isFragile(folder.Path) || !REFUSALS.includes(failure.status)) {
      throw failure;
    }
    await listFolder({ ...parentOf(folder), at: folder.at }); // finds the id
    return list();
  });
  const readable = await decryptEntries(folder, Entries, 'Name');
  const items = withoutFinderFiles(readable);
  for (const item of items) {
    const key = item.Kind === 'folder' ? `${item.Name}/` : item.Name;
    Object.assign(item, { key, Space: folder.Space, Path: folder.Path + key, at: folder.at, Rights });
    rememberId(item);
  }
  return { items, Rights, Tag, unreadable: Entries.length - readable.length };
}

/**
 * Turns entries with Space and Path into the {items, about} of a view. Leaves out those of locked spaces.
 * @param {Place[]} entries
 */
export async function itemsOfSpaces(entries) {
  const readable = entries.filter(({ Space }) => isReadable(Space));
  const items = (await Promise.all(readable.map((entry) => decryptEntries(entry, [entry], 'Path')))).flat()
    .map((item) => ({ ...item, key: `${item.Space}/${item.Path}`, Name: nameOf(item) }));
  items.forEach(rememberId);
  return {
    items: withoutFinderFiles(items),
    about: readable.length < entries.length && t('Encrypted files appear here once you have unlocked them.'),
  };
}

/**
 * Returns {entries, unreadable}; the last counts the paths that cannot be decrypted.
 * @param {string} Space
 */
export async function listTrash(Space) {
  const { Entries } = await allPages({ Space, Path: '' }, { trash: true, limit: TRASH_PAGE });
  const entries = (await decryptEntries({ Space }, Entries, 'Path')).map((entry) => ({ ...entry, Space }));
  return { entries, unreadable: Entries.length - entries.length };
}

/** @param {number} count of the names that cannot be decrypted */
export const aboutUnreadable = (count) =>
  count > 0
  && t('{count, plural, one {# name} other {# names}} could not be decrypted. The list is incomplete.', { count });

/** @param {Place} file */
export const info = (file) => request('GET', file, { info: true });

/**
 * Resolves with the file as it is now, with the size and type of its plain bytes.
 * @template {Place} T
 * @param {T} file
 */
export const currentFile = async (file) => ({
  ...file,
  Lock: null,
  ...(await decryptEntries(file, [await info(file)], 'Name'))[0],
});

/**
 * Resolves with the folder as it is now; if it is gone, with the nearest one above it.
 * @param {Place} folder
 * @returns {Promise<Place>}
 */
export const nearestFolder = ({ Space, Path }) =>
  info({ Space, Path }).then(() => ({ Space, Path }),
    (failure) => (failure.status === 404 && Path !== '' ? nearestFolder(parentOf({ Space, Path })) : { Space, Path }));

/**
 * Resolves with a text that changes with anything in these spaces.
 * @param {...string} spaces
 */
export const cursorOf = async (...spaces) =>
  (await Promise.all(spaces
    .map((space) => send('GET', drive(`changes/${encodePath(space)}`))))).map(({ Cursor }) => Cursor).join();

/**
 * @param {Place} item
 * @param {Query} [query]
 */
export const activity = (item, query) => request('GET', item, { activity: true, ...query });

/** @param {Place} file */
export const versions = async (file) =>
  (await allPages(file, { versions: true })).Entries
    .map((version) => (isEncrypted(file) ? { ...version, Size: plainSize(version.Size) } : version));

/**
 * @param {Place} item
 * @param {Place} to
 */
export async function move(item, to) {
  if (item.mount || to.mount) {
    await placeMount(item.mount ? item : to, { Folder: `${to.Space}/${parentOf(to).Path}`, Name: nameOf(to) });
    return to;
  }
  const moved = await request('POST', item, { move: (await stored(to)).Path, space: to.Space });
  ids.delete(idKey(to));
  rememberId({ ...to, Id: to.Space === item.Space ? ids.get(idKey(item)) : undefined });
  ids.delete(idKey(item));
  return moved;
}

/**
 * @param {Place} item
 * @param {Place} to
 */
export async function copy(item, to) {
  ids.delete(idKey(to));
  return request('POST', item, { copy: (await stored(to)).Path, space: to.Space });
}

/**
 * @param {Place} file
 * @param {number} version
 */
export const restoreVersion = async (file, version) =>
  request('POST', file, { copy: (await stored(file)).Path, version, overwrite: true });

/**
 * @param {Place} file
 * @param {number} version
 */
export const deleteVersion = (file, version) => request('DELETE', file, { version });

/** @param {Place} file */
export const lock = (file) => request('POST', file, { lock: true });

/** @param {Place} file */
export const unlock = (file) => request('POST', file, { unlock: true });

/**
 * Resolves with {Url, Expires, IsWritable}: a WebDAV address of this one file.
 * @param {Place} file
 */
export const programAddress = (file) => request('POST', file, { address: true });

/** @param {Place} item */
export const trash = (item) => request('POST', item, { trash: true });

/**
 * Restores an item of the trash to the item `to`, or else to its old path.
 * @param {Place & {Number: number}} item
 * @param {Place} [to]
 */
export const restore = async (item, to) =>
  send('POST', fileUrl({ ...item, Path: '' }, { restore: item.Number, ...to && { to: (await stored(to)).Path } }));

/**
 * Restores what was deleted together. Resolves with the number of items that stay, because their names are taken.
 * @param {Place & {Group: string}} group
 * @returns {Promise<number>}
 */
export async function restoreGroup(group) {
  const { IsComplete, Taken } = await send('POST',
    fileUrl({ ...group, Path: '' }, { restore: true, group: group.Group }));
  return IsComplete ? Taken : restoreGroup(group);
}

/**
 * Counts the changes in a folder by the hour, or those of the day that begins at `day` by the minute.
 * @param {Place} folder
 * @param {string | true} [day]
 */
export const changeChart = (folder, day = true) => request('GET', folder, { chart: day });

/**
 * Returns what a rewind would change, with plain paths.
 * @param {Place} folder
 * @param {string} moment
 * @param {Query} [query]
 */
export const previewRewind = async (folder, moment, query = {}) =>
  withPlainPaths(await request('GET', folder, { rewind: moment, ...query }), (path) => plainPath(folder.Space, path));

/**
 * Starts to rewind a folder, which is given as the server knows it. Resolves with the status.
 * @param {Place} storedFolder
 * @param {Query} query
 */
export const rewind = (storedFolder, query) => send('POST', fileUrl(storedFolder, query));

/** @param {Place & {Number: number}} item */
export const deleteForever = (item) => send('DELETE', fileUrl({ ...item, Path: '' }, { trash: item.Number }));

/**
 * The address of a file, or of a zip of a folder or of several items in one folder.
 * @param {Place[]} items
 */
export async function downloadUrl(items) {
  if (items.length === 1) {
    return fileUrl(items[0], isFolder(items[0]) ? { zip: true } : { download: true });
  }
  const folder = parentOf(items[0]);
  const { Query } = await send('POST', fileUrl(folder, { zip: true }), { Names: items.map(keyInParent) });
  return `${fileUrl(folder, {})}&${Query}`;
}

/** Returns the first page with the entries of all. Its Tag is thus older than any change that the pages miss. */
async function allPages(item, query) {
  const first = await request('GET', item, query);
  let page = first;
  while (page.Next !== null) {
    page = await request('GET', item, { ...query, after: page.Next });
    first.Entries.push(...page.Entries);
  }
  return first;
}
