// Shows pictures, video and audio in the browser's own elements. The scripts of an SVG do not run in an img element.

import { el } from '../dom.js';
import { icon } from '../icons.js';
import { t } from '../language.js';
import { converted, plainUrl, temporaryUrl } from './source.js';
import { zoomable } from './zoom.js';

const THUMBNAIL_SIZE = 1280; // px; the largest
const UNCOMMON_FORMAT = /[./](hei[cf]|tiff?)$/i; // a type or a name; only Safari decodes these

export const video = (file, signal) => player('video', file, signal);

export const audio = async (file, signal) => [
  el('div', { class: 'cover' }, icon('music')),
  await player('audio', file, signal),
];

export async function picture(file, signal) {
  const isUncommon = UNCOMMON_FORMAT.test(file.MediaType) || UNCOMMON_FORMAT.test(file.Name);
  return zoomable(await (isUncommon ? thumbnailOrOriginal : original)(file, signal), t('Picture'));
}

/** If the browser cannot decode the picture either, throws the reason why the server made no thumbnail. */
async function thumbnailOrOriginal(file, signal) {
  try {
    const answer = await converted(file, `thumbnail=${THUMBNAIL_SIZE}`, signal);
    return image(file, temporaryUrl(await answer.blob(), signal));
  } catch (failure) {
    signal.throwIfAborted();
    const element = await original(file, signal);
    return element.decode().then(() => element, () => Promise.reject(failure));
  }
}

const original = async (file, signal) => image(file, await plainUrl(file, signal));

const image = (file, src) => el('img', { alt: file.Name, src, draggable: 'false' });

const player = async (tag, file, signal) =>
  el(tag, {
    controls: true,
    preload: 'metadata',
    playsinline: true,
    'aria-label': file.Name,
    src: await plainUrl(file, signal),
  });
