// How full a space is: a line, a bar and its legend.

import { el } from './dom.js';
import { bytes, count } from './format.js';
import { rich, t } from './language.js';

const PARTS = {
  Files: (size) => t('Files {size}', { size }),
  Outside: (size) => t('Stored elsewhere {size}', { size }),
};
const BEYOND_QUOTA = {
  Versions: (size) => t('Versions {size}', { size }),
  Trash: (size) => t('Trash {size}', { size }),
  Uploads: (size) => t('Unfinished uploads {size}', { size }),
};
export const HISTORY_CUT = t('Some versions or deleted files were removed early to make room. '
  + 'Those that were in use for the shortest time went first.');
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
  const amount = el('b', {}, bytes(used));
  return el('div', { class: 'usage' },
    el('p', {},
      quota === null
        ? rich('{amount} used, no limit', { amount })
        : rich('{amount} of {quota} used', { amount, quota: bytes(quota) }), ' ',
      quota !== null && used >= NEARLY_FULL * quota
        && el('span', { class: 'badge warn' }, used >= quota ? t('Full') : t('Nearly full'))),
    quota !== null && el('div', {}, parts.map(segment)),
    el('ul', {},
      parts.map((part) =>
        el('li', {}, quota !== null && el('i', { 'data-part': part }), PARTS[part](bytes(space[part])))
      )), history(space), space.FileCount >= FILES_SHOWN_FROM * space.MaxFiles && fileCount(space),
    action && el('p', { class: 'actions' }, action));
}

function history(space) {
  return [
    el('p', {}, rich('{amount} of {budget} extra for versions and trash, kept for {days, plural, one {# day} '
      + 'other {# days}}', {
      amount: el('b', {}, bytes(space.Versions + space.Trash)),
      budget: bytes(space.HistoryBudget),
      days: space.HistoryDays,
    })),
    el('ul', {}, Object.keys(BEYOND_QUOTA).filter((part) => space[part] > 0)
      .map((part) => el('li', {}, BEYOND_QUOTA[part](bytes(space[part]))))),
    space.HistoryCutAt && el('p', {}, el('span', { class: 'badge warn' }, t('Shortened')), ' ', HISTORY_CUT),
  ];
}

/** Few spaces ever come near this second limit, so it appears only then. */
function fileCount({ FileCount: files, MaxFiles: limit }) {
  return el('p', {},
    rich('{amount} of {limit, plural, one {# file} other {# files}}, with folders and versions.', {
      amount: el('b', {}, count(files)),
      limit,
    }), ' ', files >= limit && [t('Nothing can be added.'), ' '],
    t('To make room, empty the trash or ask an administrator.'));
}
