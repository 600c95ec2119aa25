// Decides whether a folder is a list or a grid. The browser remembers one choice for folders of pictures and one for
// all others, so it stores no names of folders.

import { kindOf } from '../shared/preview/kinds.js';

const MIN_PICTURES = 4;

/** Other views need their columns. */
export const allowsGrid = (view) => Boolean(view.folder ?? view.past);

export function prefersGrid(view) {
  const choice = remembered(view);
  return allowsGrid(view) && (choice ? choice === 'grid' : hasMostlyPictures(view));
}

export function rememberLayout(view, isGrid) {
  try {
    localStorage.setItem(storageKey(view), isGrid ? 'grid' : 'list');
  } catch {
    // the choice then lasts only while the folder is open
  }
}

function remembered(view) {
  try {
    return localStorage.getItem(storageKey(view));
  } catch {
    return null; // storage may be forbidden
  }
}

const storageKey = (view) => (hasMostlyPictures(view) ? 'layout-of-pictures' : 'layout');

function hasMostlyPictures({ items }) {
  const pictures = items.filter((item) => item.HasThumbnail && ['picture', 'video'].includes(kindOf(item))).length;
  return pictures >= MIN_PICTURES && pictures > items.length / 2;
}
