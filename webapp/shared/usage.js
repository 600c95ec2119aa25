// How full a space is: a line, a bar and its legend.

import { el } from './dom.js';
import { bytes, count, plural } from './format.js';

const PARTS = { Files: 'Files', Outside: 'Stored elsewhere' };
const BEYOND_QUOTA = { Versions: 'Versions', Trash: 'Trash', Uploads: 'Unfinished uploads' };
export const HISTORY_CUT = 'Some versions or deleted files were removed early to make room. '
  + 'Those that were in use for the shortest time went first.';
const NEARLY_FULL = 0.9;
const FILES_SHOWN_FROM = 0.75;

/** `space` is a QuotaUsage of the API. `action` is one or more optional buttons. */
export function usage(space, action) {
  const { Quota: quota, Used: used } = space;
  const parts = Object.keys(PARTS).filter((part) => space[part] > 0);
  const segment = (part) => {
    const element = el('i', { 'data-part': part });
    element.style.width = `${100 * space[part] / Math.max(quota ?? 0, used)}%`;
    return element;
  };
  return el('div', { class: 'usage' },
    el('p', {}, el('b', {}, bytes(used)), quota === null ? ' used, no limit ' : ` of ${bytes(quota)} used `,
      quota !== null && used >= NEARLY_FULL * quota
        && el('span', { class: 'badge warn' }, used >= quota ? 'Full' : 'Nearly full')),
    quota !== null && el('div', {}, parts.map(segment)),
    el('ul', {},
      parts.map((part) =>
        el('li', {}, quota !== null && el('i', { 'data-part': part }), `${PARTS[part]} ${bytes(space[part])}`)
      )), history(space), space.FileCount >= FILES_SHOWN_FROM * space.MaxFiles && fileCount(space),
    action && el('p', { class: 'actions' }, action));
}

function history(space) {
  return [
    el('p', {}, el('b', {}, bytes(space.Versions + space.Trash)),
      ` of ${bytes(space.HistoryBudget)} extra for versions and trash, kept for ${plural(space.HistoryDays, 'day')}`),
    el('ul', {}, Object.keys(BEYOND_QUOTA).filter((part) => space[part] > 0)
      .map((part) => el('li', {}, `${BEYOND_QUOTA[part]} ${bytes(space[part])}`))),
    space.HistoryCutAt && el('p', {}, el('span', { class: 'badge warn' }, 'Shortened'), ' ', HISTORY_CUT),
  ];
}

/** Few spaces ever come near this second limit, so it appears only then. */
function fileCount({ FileCount: files, MaxFiles: limit }) {
  return el('p', {}, el('b', {}, count(files)), ` of ${plural(limit, 'file')}, with folders and versions. `,
    files >= limit && 'Nothing can be added. ', 'To make room, empty the trash or ask an administrator.');
}
