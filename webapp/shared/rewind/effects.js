// The preview of a rewind: which files and folders it would change, and how.

import { isFolder } from '../shares.js';
import { el } from '../dom.js';
import { button, option } from '../forms.js';
import { icon } from '../icons.js';
import { rich, t } from '../language.js';

const MAX_CHOSEN = 500; // ids that the server takes in `also`

export const ROOM_NOTE = t('What it replaces is kept as long as your versions have room.');

const b = (...text) => el('b', {}, text);

/** For each effect: its icon, and what happens to a number of items. Those with a `warning` start open. */
const EFFECTS = {
  restore: {
    picture: 'restore',
    title: (count) =>
      rich('{count, plural, one {<b># item</b> comes back} other {<b># items</b> come back}}', { count, b }),
  },
  revert: {
    picture: 'clock',
    title: (count) =>
      rich('{count, plural, one {<b># item</b> gets its earlier content} other {<b># items</b> get '
        + 'their earlier content}}', { count, b }),
  },
  move: {
    picture: 'move',
    title: (count) =>
      rich('{count, plural, one {<b># item</b> gets its earlier name or place} other {<b># items</b> '
        + 'get their earlier name or place}}', { count, b }),
  },
  trash: {
    picture: 'delete',
    title: (count) =>
      rich('{count, plural, one {<b># item</b> is newer and goes to the trash, with all that it '
        + 'contains} other {<b># items</b> are newer and go to the trash, with all that they contain}}', { count, b }),
  },
  lost: {
    picture: 'info',
    title: (count) =>
      rich('{count, plural, one {<b># item</b> cannot come back} other {<b># items</b> cannot come back}}', {
        count,
        b,
      }),
    warning: t('They were deleted for good, or the history had no room for them.'),
  },
  older: {
    picture: 'info',
    title: (count) =>
      rich('{count, plural, one {<b># item</b> gets an older version} other {<b># items</b> get an '
        + 'older version}}', { count, b }),
    warning: t('The version from that time is gone, so the one before it comes back.'),
  },
  shared: {
    picture: 'people',
    title: (count) =>
      rich('{count, plural, one {<b># item</b> returns to a shared place} other {<b># items</b> return '
        + 'to a shared place}}', { count, b }),
    warning: t('People with a share or link will be able to open them.'),
  },
};
const KEPT = {
  picture: 'people',
  title: (count) =>
    rich('{count, plural, one {<b># item</b> was also changed by another person or device} other '
      + '{<b># items</b> were also changed by another person or device}}', { count, b }),
  warning: t('Their version stays. Tick the items that should go back all the same.'),
};

/** Whether the rewind of a preview would change anything. */
export const changesAnything = ({ Counts }) =>
  Object.entries(EFFECTS).some(([effect, { warning }]) => !warning && Counts[effect]);

/** Returns the preview with the paths that `plain` resolves with. An entry's `StoredPath` is the one for `after`. */
export async function withPlainPaths({ EarlierPath, Counts, Entries }, plain) {
  const shown = (path) => path && plain(path);
  return {
    EarlierPath: await shown(EarlierPath),
    Counts,
    Entries: await Promise.all(
      Entries.map(async (entry) => ({
        ...entry,
        StoredPath: entry.Path,
        Path: await shown(entry.Path),
        From: await shown(entry.From),
      })),
    ),
  };
}

/** `loadPage` resolves with the preview for {only, after}. */
export const effectList = (folder, preview, loadPage) =>
  el('div', { class: 'effects' }, Object.entries(EFFECTS).filter(([effect]) => preview.Counts[effect])
    .map(([effect, texts]) => section(effect, texts, preview, loadPage, (entry) => line(entry, folder))));

/**
 * The items that others have changed too, each with a checkbox. Calls `onChoice` with the parameter `also`, which is
 * empty if nothing is ticked.
 */
export function keptList(folder, preview, loadPage, onChoice) {
  const chosen = new Set();
  const boxes = new Map();
  const all = option(t('Select all {count}', { count: preview.Counts.kept }), { type: 'checkbox', change: choose });
  const limit = el('p', { role: 'status' });

  function draw(box, id) {
    box.checked = all.control.checked || chosen.has(id);
    box.disabled = all.control.checked || (chosen.size >= MAX_CHOSEN && !box.checked);
  }

  function choose() {
    boxes.forEach(draw);
    limit.textContent = chosen.size >= MAX_CHOSEN
      ? t('You can tick {count} items, or all of them.', { count: MAX_CHOSEN })
      : '';
    onChoice(all.control.checked ? 'all' : [...chosen].join());
  }

  function keptLine(entry) {
    const change = ({ target }) => {
      chosen[target.checked ? 'add' : 'delete'](entry.Id);
      choose();
    };
    const label = option(shownPath(entry.Path, folder), { type: 'checkbox', change });
    boxes.set(entry.Id, label.control);
    draw(label.control, entry.Id);
    return el('li', {}, label);
  }

  const details = section('kept', KEPT, preview, loadPage, keptLine);
  details.querySelector('ul').before(preview.Counts.kept > 1 ? all : '');
  details.append(limit);
  return el('div', { class: 'effects' }, details);
}

function section(effect, { picture, title, warning = null }, { Counts, Entries }, loadPage, lineOf) {
  const total = Counts[effect];
  const heading = el('span', {}, title(total));
  const list = el('ul', { tabindex: 0, 'aria-label': heading.textContent });
  let after = null;
  const append = (entries) => {
    after = entries.at(-1)?.StoredPath;
    list.append(...entries.map(lineOf));
    more.hidden = !after || list.childElementCount >= total;
  };
  const more = button(t('Show more'), async () => {
    list.focus({ preventScroll: true });
    more.disabled = true;
    more.textContent = await loadPage({ only: effect, after })
      .then((page) => append(page.Entries)).then(() => t('Show more'), () => t('Not loaded. Try again'));
    more.disabled = false;
  }, 'quiet');
  append(Entries.filter(({ Effect }) => Effect === effect));
  return el('details', { open: Boolean(warning), class: warning && 'is-warning' },
    el('summary', {}, icon(picture), heading), warning && el('p', {}, warning), list, more);
}

const line = (entry, folder) =>
  el('li', {}, icon(isFolder(entry) ? 'folder' : 'file'),
    el('span', {}, shownPath(entry.Path, folder),
      entry.From && el('small', {}, t('now {path}', { path: shownPath(entry.From, folder) }))));

const shownPath = (path, folder) =>
  (path.startsWith(folder.Path) && path !== folder.Path ? path.slice(folder.Path.length) : path)
    .replace(/\/$/, '').replaceAll('/', ' › ');
