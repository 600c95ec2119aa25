// How full a space is: a line, a bar and its legend.

import { el } from './dom.js';
import { bytes } from './format.js';

const PARTS = { Files: 'Files', Versions: 'Versions', Trash: 'Trash', Uploads: 'Unfinished uploads' };
const NEARLY_FULL = 0.9;

/** `space` is {Quota, Used, Files, Versions, Trash, Uploads}, in bytes. */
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
        `${PARTS[part]} ${bytes(space[part])}`))));
}
