// The URL fragment names a view, and may name a file in it that is open or has the focus:
// #files/mara/Photos/?open=dawn.jpg   #files/mara/?show=notes.txt   #search/plan   #received   #shared
// #recent   #favourites   #trash   #trash/family   #trash/family/ID-OF-A-GROUP   #past/TIME/mara/Photos/

import { encodePath } from '../shared/http.js';

/**
 * @typedef {object} Place A file or folder.
 * @property {string} Space
 * @property {string} Path ends in a slash for a folder, and is empty for the top of the space
 * @property {string} [at] the time, if the place is in the past
 * @property {object} [mount] the group or share that is shown at the place
 */

/** Returns {hash, names, open, show}. `hash` is the address of the view alone, `names` are its decoded parts. */
export function currentAddress() {
  const [path, query] = location.hash.slice(1).split('?');
  const parameters = new URLSearchParams(query);
  return {
    hash: `#${path}`,
    names: decode(path).split('/'),
    open: parameters.get('open'),
    show: parameters.get('show'),
  };
}

/** @param {Place} folder */
export const folderHash = ({ Space, Path, at }) => `#${encodePath(`${at ? `past/${at}` : 'files'}/${Space}/${Path}`)}`;

/**
 * Returns the folder whose present contents an address shows; null for other views and for open files.
 * @param {string} hash
 */
export function folderOfHash(hash) {
  const match = /^#files\/([^/]+)\/([^?]*)$/.exec(hash);
  return match && { Space: decode(match[1]), Path: decode(match[2]) };
}

/**
 * @param {string} text such as "mara/Photos/"
 * @returns {Place}
 */
export function parsePlace(text) {
  const [Space, ...names] = text.split('/');
  return { Space, Path: names.join('/') };
}

/** @param {{Space: string, Group?: string}} trash */
export const trashHash = ({ Space, Group }) => `#trash/${encodePath(Space)}${Group ? `/${Group}` : ''}`;

export const previewHash = (file) => `${currentAddress().hash}?open=${encodePath(file.key)}`;

/** @param {Place} item */
export const parentOf = ({ Space, Path }) => ({ Space, Path: Path.replace(/[^/]*\/?$/, '') });

/**
 * The last part of the path. That of a folder ends in a slash.
 * @param {Place} item
 */
export const keyInParent = (item) => item.Path.slice(parentOf(item).Path.length);

/** @param {Place} item */
export const hashInParent = (item) => `${folderHash(parentOf(item))}?show=${encodePath(keyInParent(item))}`;

export const goToSignIn = () => location.replace(`../account/#back/drive/${location.hash.slice(1)}`);

function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text; // a percent sign that was typed by hand
  }
}
