// Icons, and the tiles shown before the names of files and people.

import { el, svg } from './dom.js';

/** @typedef {keyof typeof PATHS} IconName */

const PATHS = {
  bell: 'M5 17h14l-1.5-2.5V10a5.5 5.5 0 0 0-11 0v4.5zM10 20h4',
  bucket: 'M4.5 6.5c0-1.4 3.4-2.5 7.5-2.5s7.5 1.1 7.5 2.5S16.1 9 12 9 4.5 7.9 4.5 6.5zl2 11.5c.3 1.2 2.7 2 5.5 2'
    + 's5.2-.8 5.5-2l2-11.5',
  clock: 'M12 20.5a8.5 8.5 0 1 0 0-17 8.5 8.5 0 0 0 0 17zM12 7.5V12l3 2',
  cloud: 'M7 18.5a4 4 0 0 1-.6-7.95 5.75 5.75 0 0 1 11.2-.4A4.2 4.2 0 0 1 17 18.5z',
  copy: 'M9 9h10.5v10.5H9zM15 9V4.5H4.5V15H9',
  delete: 'M4.5 7h15M9 7V4.5h6V7M6.5 7l.8 12.5h9.4L17.5 7M10.3 11v5M13.7 11v5',
  download: 'M12 4v11.5m0 0 4.5-4.5M12 15.5 7.5 11M4 15.5V19a1 1 0 0 0 1 1h14a1 1 0 0 0 1-1v-3.5',
  edit: 'M11 5H4.5v14.5H19V13M9.5 14.5l.6-3.1 7.6-7.6 2.5 2.5-7.6 7.6z',
  eye: 'M2.5 12S6 5.5 12 5.5 21.5 12 21.5 12 18 18.5 12 18.5 2.5 12 2.5 12zM12 9a3 3 0 1 0 0 6 3 3 0 0 0 0-6z',
  file: 'M6.5 3.5h7l4 4v13h-11zM13.5 3.5v4h4',
  folder: 'M3.5 7.5A1.5 1.5 0 0 1 5 6h4l2 2.3h8a1.5 1.5 0 0 1 1.5 1.5v7.7A1.5 1.5 '
    + '0 0 1 19 19H5a1.5 1.5 0 0 1-1.5-1.5z',
  globe: 'M12 20.5a8.5 8.5 0 1 0 0-17 8.5 8.5 0 0 0 0 17zM3.5 12h17'
    + 'M12 3.5c2.3 2.3 3.5 5.2 3.5 8.5s-1.2 6.2-3.5 8.5c-2.3-2.3-3.5-5.2-3.5-8.5s1.2-6.2 3.5-8.5z',
  grid: 'M4.5 4.5h6v6h-6zM13.5 4.5h6v6h-6zM4.5 13.5h6v6h-6zM13.5 13.5h6v6h-6z',
  info: 'M12 20.5a8.5 8.5 0 1 0 0-17 8.5 8.5 0 0 0 0 17zM12 11.5v5M12 8v.01',
  key: 'M8 20a4 4 0 1 0 0-8 4 4 0 0 0 0 8zM11 13l8.5-8.5M16.5 7.5l3 3M14 10l2 2',
  left: 'M14.5 6l-6 6 6 6',
  link: 'M10 13.5a4 4 0 0 0 5.9.4l2.8-2.8a4 4 0 0 0-5.7-5.7l-1.3 1.3'
    + 'M14 10.5a4 4 0 0 0-5.9-.4l-2.8 2.8a4 4 0 0 0 5.7 5.7l1.3-1.3',
  list: 'M9 6.5h11M9 12h11M9 17.5h11M4 6.5h1M4 12h1M4 17.5h1',
  lock: 'M5.5 10.5h13v9.5h-13zM8.5 10.5v-3a3.5 3.5 0 0 1 7 0v3',
  mail: 'M3.5 6h17v12h-17zM3.5 7l8.5 6.5L20.5 7',
  menu: 'M4 7h16M4 12h16M4 17h16',
  more: 'M5.5 12h.01M12 12h.01M18.5 12h.01',
  move: 'M20.5 12V9.8A1.5 1.5 0 0 0 19 8.3h-8L9 6H5a1.5 1.5 0 0 0-1.5 1.5v10A1.5 1.5 0 0 0 5 19h6'
    + 'M14 17.5h6.5m0 0L18 15m2.5 2.5L18 20',
  out: 'M10 4.5H5.5A1 1 0 0 0 4.5 5.5v13a1 1 0 0 0 1 1H10M15.5 8l4 4-4 4M19 12H9.5',
  pause: 'M9 6v12M15 6v12',
  pen: 'M4.5 19.5l.9-4.2L16 4.7l3.3 3.3L8.7 18.6zM13.5 7.2l3.3 3.3',
  music: 'M9 17V6l10-2v11M9 17a2.5 2.5 0 1 1-5 0 2.5 2.5 0 0 1 5 0M19 15a2.5 2.5 0 1 1-5 0 2.5 2.5 0 0 1 5 0',
  people: 'M9 11.5a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7zM2.5 19.5c0-3 2.7-5 6.5-5s6.5 2 6.5 5'
    + 'M16 4.9a3.3 3.3 0 0 1 0 6.2M18.3 14.9c2 .8 3.2 2.5 3.2 4.6',
  phone: 'M7 3.5h10v17H7zM11 17.5h2',
  plus: 'M12 5v14M5 12h14',
  print: 'M7 8.5V4h10v4.5M7 16.5H4v-8h16v8h-3M7 13.5h10V20H7z',
  qr: 'M4.5 4.5H10V10H4.5zM14 4.5h5.5V10H14zM4.5 14H10v5.5H4.5zM14 14h2.5v2.5h3v3M14 19.5h1.5M19.5 14v-.5',
  remove: 'M6.5 6.5l11 11M17.5 6.5l-11 11',
  restore: 'M9 5 4.5 9.5 9 14M4.5 9.5h10a5 5 0 0 1 0 10H11',
  resume: 'M8 5.5v13l10.5-6.5z',
  rewind: 'M11.5 6v12L3 12zM20.5 6v12L12 12z',
  right: 'M9.5 6l6 6-6 6',
  rotate: 'M19.5 4.5V9H15M19.2 9A7.7 7.7 0 1 0 19.5 14',
  screen: 'M4 5h16v11H4zM9 20h6M12 16v4',
  search: 'M10.5 17a6.5 6.5 0 1 0 0-13 6.5 6.5 0 0 0 0 13zM15.3 15.3 20 20',
  server: 'M4.5 4.5h15v6h-15zM4.5 13.5h15v6h-15zM8 7.5v.01M8 16.5v.01',
  shield: 'M12 3.5l7 2.5v6c0 4-3 7-7 8.5-4-1.5-7-4.5-7-8.5V6z',
  star: 'M12 3.8l2.5 5.3 5.8.8-4.2 4 1 5.8-5.1-2.8-5.1 2.8 1-5.8-4.2-4 5.8-.8z',
  unlock: 'M5.5 10.5h13v9.5h-13zM8.5 10.5v-3a3.5 3.5 0 0 1 6.7-1.4',
  upload: 'M12 15.5V4m0 0L7.5 8.5M12 4l4.5 4.5M4 15.5V19a1 1 0 0 0 1 1h14a1 1 0 0 0 1-1v-3.5',
  warn: 'M12 4.5 3 19.5h18zM12 10.5v4M12 17v.01',
};

/** @param {IconName} name */
export const icon = (name) =>
  svg('svg', { class: 'icon', viewBox: '0 0 24 24', 'aria-hidden': 'true' }, svg('path', { d: PATHS[name] }));

/** @param {IconName} name */
export const iconTile = (name) => tile('', icon(name));

export const folderTile = () => tile('folder', icon('folder'));

const FILE_KINDS = {
  'is-pdf': /\.pdf$/i,
  'is-text': /\.(docx?|odt|rtf|txt|md)$/i,
  'is-table': /\.(xlsx?|ods|csv)$/i,
  'is-media': /\.(jpe?g|png|gif|webp|heic|svg|mp[34]|m4a|wav|flac|ogg|mov|mkv|webm)$/i,
};

/**
 * Shows the extension of the name, if it has one, in the colour for its kind of file.
 * @param {string} name
 */
export const fileTile = (name) =>
  tile(Object.keys(FILE_KINDS).find((kind) => FILE_KINDS[kind].test(name)) ?? '',
    /\.(\w{1,4})$/.exec(name)?.[1].toUpperCase() ?? icon('file'));

const FACE_COLOURS = 8; // as in style.css
const letters = new Intl.Segmenter();

/**
 * The avatar of a person: the initials, on a colour that follows from the name.
 * @param {string} name
 */
export function faceTile(name) {
  const words = name.match(/[\p{L}\p{N}][^\s._@]*/gu) ?? [name];
  const initials = words.filter((_, index) => index === 0 || index === words.length - 1)
    .map((word) => letters.segment(word).containing(0)?.segment).join('');
  const colour = [...name].reduce((hash, letter) => (hash * 31 + letter.codePointAt(0)) % 65_521, 0) % FACE_COLOURS;
  const face = tile(`face colour-${colour}`);
  face.dataset.initials = initials.toUpperCase(); // drawn by CSS, so that they are no part of any text or label
  return face;
}

/**
 * A small avatar and the name, for a line of text.
 * @param {string} name
 */
export const person = (name) => el('span', { class: 'person' }, faceTile(name), el('bdi', {}, name));

const tile = (kind, content) => el('span', { class: `tile ${kind}`, 'aria-hidden': 'true' }, content);
