// How full a space is: a line, a bar and its legend.

import { el } from './dom.js';
import { bytes } from './format.js';

const PARTS = { Files: 'Files', Versions: 'Versions', Trash: 'Trash', Uploads: 'Unfinished uploads',
  Outside: 'Stored elsewhere' };
const NEARLY_FULL = 0.9;
const ROWS_SHOWN_FROM = 0.75;

/** `space` is {Quota, Used, Files, Versions, Trash, Uploads, Outside, RowBytes, RowLimit}, in bytes. */
export function usage(space) {
  const { Quota: quota, Used: used } = space;
  const parts = Object.keys(PARTS).filter((part) => space[part] > 0);
  const segment = (part) => {
    const element = el('i', { 'data-part': part });
    element.style.width = `${100 * space[part] / Math.max(quota ?? 0, used)}%`;
    return element;
  };
  return el('div', { class: 'usage' },
    el('p', {}, el('b', {}, bytes(used)), quota === null ? ' used, no limit ' : ` of ${bytes(quota)} used `,
      quota !== null && used >= NEARLY_FULL * quota && el('span', { class: 'badge warn' },
        used >= quota ? 'Full' : 'Nearly full')),
    quota !== null && el('div', {}, parts.map(segment)),
    el('ul', {},
      parts.map((part) => el('li', {}, quota !== null && el('i', { 'data-part': part }),
        `${PARTS[part]} ${bytes(space[part])}`))),
    space.RowBytes >= ROWS_SHOWN_FROM * space.RowLimit && rows(space));
}

/** Few spaces ever come near this second limit, so it appears only then. */
function rows({ RowBytes: used, RowLimit: limit }) {
  return el('p', {}, el('b', {}, `${Math.min(100, Math.floor(100 * used / limit))}%`),
    ' of the room for names, versions, links and recent changes is used. ',
    used >= limit && 'Nothing can be added. ', 'To make room, delete files or have the storage limit raised.');
}
