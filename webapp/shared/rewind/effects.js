// The preview of a rewind: which files and folders it would change, and how.

import { isFolder } from '../shares.js';
import { el } from '../dom.js';
import { plural } from '../format.js';
import { button } from '../forms.js';
import { icon } from '../icons.js';

/** For each effect: its icon, and what happens to one item and to several. Those with a `warning` start open. */
const EFFECTS = {
  restore: { picture: 'restore', one: 'comes back', several: 'come back' },
  revert: { picture: 'clock', one: 'gets its earlier content', several: 'get their earlier content' },
  move: { picture: 'move', one: 'gets its earlier name or place', several: 'get their earlier name or place' },
  trash: {
    picture: 'delete',
    one: 'is newer and goes to the trash, with all that it contains',
    several: 'are newer and go to the trash, with all that they contain',
  },
  lost: {
    picture: 'info',
    one: 'cannot come back',
    several: 'cannot come back',
    warning: 'They were deleted for good, or the history had no room for them.',
  },
  older: {
    picture: 'info',
    one: 'gets an older version',
    several: 'get an older version',
    warning: 'The version from that time is gone, so the one before it comes back.',
  },
  shared: {
    picture: 'people',
    one: 'returns to a shared place',
    several: 'return to a shared place',
    warning: 'People with a share or link will be able to open them.',
  },
};

/** Whether the rewind of a preview would change anything. */
export const changesAnything = ({ Counts }) => Object.keys(Counts).some((effect) => !EFFECTS[effect].warning);

/** `loadPage` resolves with the preview for {only, after}. */
export const effectList = (folder, preview, loadPage) =>
  el('div', { class: 'effects' }, Object.keys(EFFECTS)
    .filter((effect) => preview.Counts[effect]).map((effect) => section(folder, preview, effect, loadPage)));

function section(folder, { Counts, Entries }, effect, loadPage) {
  const { picture, one, several, warning } = EFFECTS[effect];
  const total = Counts[effect];
  const list = el('ul', { tabindex: 0, 'aria-label': `Items that ${several}` });
  let after = null;
  const append = (entries) => {
    after = entries.at(-1)?.StoredPath;
    list.append(...entries.map((entry) => line(entry, folder)));
    more.hidden = !after || list.childElementCount >= total;
  };
  const more = button('Show more', async () => {
    list.focus({ preventScroll: true });
    more.disabled = true;
    more.textContent = await loadPage({ only: effect, after })
      .then((page) => append(page.Entries)).then(() => 'Show more', () => 'Not loaded. Try again');
    more.disabled = false;
  }, 'quiet');
  append(Entries.filter(({ Effect }) => Effect === effect));
  return el('details', { open: Boolean(warning), class: warning && 'is-warning' },
    el('summary', {}, icon(picture),
      el('span', {}, el('b', {}, plural(total, 'item')), ' ', total === 1 ? one : several)),
    warning && el('p', {}, warning), list, more);
}

function line(entry, folder) {
  const shown = (path) =>
    (path.startsWith(folder.Path) && path !== folder.Path
      ? path.slice(folder.Path.length)
      : path).replace(/\/$/, '').replaceAll('/', ' › ');
  return el('li', {}, icon(isFolder(entry) ? 'folder' : 'file'),
    el('span', {}, shown(entry.Path), entry.From && el('small', {}, `now ${shown(entry.From)}`)));
}
