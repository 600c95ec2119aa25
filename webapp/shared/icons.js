// Icons, and the tiles shown before the names of files and people.

import { el, svg } from './dom.js';

/** @typedef {keyof typeof PATHS} IconName */

/** The server replaces each value by the path of the icon with that name at https://tabler.io/icons. */
const PATHS = {
  activity: 'tabler:activity',
  archive: 'tabler:file-zip',
  backups: 'tabler:archive',
  bell: 'tabler:bell',
  bucket: 'tabler:bucket',
  clock: 'tabler:clock',
  cloud: 'tabler:cloud',
  code: 'tabler:file-code',
  copy: 'tabler:copy',
  delete: 'tabler:trash',
  diagnostics: 'tabler:chart-line',
  download: 'tabler:download',
  drawing: 'tabler:geometry',
  edit: 'tabler:edit',
  eye: 'tabler:eye',
  file: 'tabler:file',
  folder: 'tabler:folder',
  globe: 'tabler:world',
  grid: 'tabler:layout-grid',
  help: 'tabler:help-circle',
  info: 'tabler:info-circle',
  key: 'tabler:key',
  language: 'tabler:language',
  left: 'tabler:chevron-left',
  link: 'tabler:link',
  list: 'tabler:list',
  lock: 'tabler:lock',
  mail: 'tabler:mail',
  menu: 'tabler:menu-2',
  more: 'tabler:dots',
  move: 'tabler:folder-symlink',
  music: 'tabler:music',
  out: 'tabler:logout',
  overview: 'tabler:layout-dashboard',
  pause: 'tabler:player-pause',
  pdf: 'tabler:file-type-pdf',
  pen: 'tabler:pencil',
  people: 'tabler:users',
  phone: 'tabler:device-mobile',
  picture: 'tabler:photo',
  plus: 'tabler:plus',
  print: 'tabler:printer',
  qr: 'tabler:qrcode',
  remove: 'tabler:x',
  restore: 'tabler:arrow-back-up',
  resume: 'tabler:player-play',
  rewind: 'tabler:history',
  right: 'tabler:chevron-right',
  rotate: 'tabler:rotate-clockwise',
  screen: 'tabler:device-desktop',
  search: 'tabler:search',
  server: 'tabler:server',
  settings: 'tabler:adjustments-horizontal',
  shield: 'tabler:shield',
  slides: 'tabler:presentation',
  star: 'tabler:star',
  table: 'tabler:table',
  text: 'tabler:file-text',
  theme: 'tabler:brightness',
  unlock: 'tabler:lock-open',
  upload: 'tabler:upload',
  video: 'tabler:movie',
  warn: 'tabler:alert-triangle',
};

/** @param {IconName} name */
export const icon = (name) =>
  svg('svg', { class: 'icon', viewBox: '0 0 24 24', 'aria-hidden': 'true' }, svg('path', { d: PATHS[name] }));

/** @param {IconName} name */
export const iconTile = (name) => tile('', icon(name));

export const folderTile = () => tile('folder', icon('folder'));

/** @type {[IconName, RegExp][]} */
const FILE_KINDS = [
  ['pdf', /\.pdf$/i],
  ['text', /\.(doc[mx]?|dotx|odt|pages|rtf|txt|md|log)$/i],
  ['table', /\.(xls[bmx]?|ods|numbers|[ct]sv)$/i],
  ['slides', /\.(pp[st]x?|odp)$/i],
  ['picture', /\.(jpe?g|png|gif|webp|avif|hei[cf]|svg|bmp|tiff?|psd|dng)$/i],
  ['music', /\.(mp3|m4a|aac|wav|flac|og[ag]|opus)$/i],
  ['video', /\.(mp4|m4v|mov|mkv|webm|avi|wmv|mpe?g)$/i],
  ['archive', /\.(zip|7z|rar|tar|t?gz|bz2|xz|zst|iso)$/i],
  ['code', /\.(html?|css|m?js|ts|json|xml|ya?ml|toml|sql|sh|py|java|c|h|cpp|cs|go|rs|php|rb)$/i],
  ['drawing', /\.(dwg|dxf|dgn|ifc|rvt|skp|ste?p|stl|odg|vsdx?|drawio|ai|eps)$/i],
];

/**
 * The icon for a file with this name, in the colour of its kind.
 * @param {string} name
 */
export function fileTile(name) {
  const kind = FILE_KINDS.find(([, ending]) => ending.test(name))?.[0] ?? 'file';
  return tile(`is-${kind}`, icon(kind));
}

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
