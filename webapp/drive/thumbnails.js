// Puts thumbnails into the tiles of files.

import { el } from '../shared/dom.js';
import { kindOf } from '../shared/preview/kinds.js';

const RETRY_DELAYS = [2_000, 10_000]; // ms; a busy server refuses thumbnails, and an img element does not learn why
const MAX_SLOW_LOADS = 2; // of the six connections that a browser opens to a server

/** The functions that load the thumbnails of office files, by their tiles. Each can take seconds. */
const slowLoads = new WeakMap();
const visibleTiles = new Set();
let running = 0;

const observer = new IntersectionObserver((changes) => {
  changes.forEach((
    { target, isIntersecting },
  ) => (isIntersecting ? visibleTiles.add(target) : visibleTiles.delete(target)));
  startSlowLoads();
});

/**
 * Shows the picture at `src` in the tile of a file, once the tile is visible.
 * @param {HTMLElement} tile
 * @param {{Name: string, MediaType: string}} file
 * @param {string} src
 * @param {number[]} delays
 */
export function showThumbnail(tile, file, src, [delay, ...laterDelays] = RETRY_DELAYS) {
  const load = (loading) => new Promise((resolve) => {
    const error = ({ target }) => {
      target.remove();
      if (delay) {
        setTimeout(() => tile.isConnected && showThumbnail(tile, file, src, laterDelays), delay);
      }
      resolve(null);
    };
    tile.append(
      el('img', { loading, src, alt: '', error, load: ({ target }) => resolve(tile.replaceChildren(target)) }),
    );
  });
  if (kindOf(file) === 'office') {
    slowLoads.set(tile, load);
    observer.observe(tile);
  } else {
    load('lazy');
  }
}

function startSlowLoads() {
  for (const tile of [...visibleTiles].slice(0, MAX_SLOW_LOADS - running)) {
    visibleTiles.delete(tile);
    observer.unobserve(tile);
    running++;
    slowLoads.get(tile)('eager').then(() => {
      running--;
      startSlowLoads();
    });
  }
}
