// The spaces of the drive, and their folders page by page. The address names the folder: #files/public/photos/

import { displayName, learnNames } from '../../shared/display-names.js';
import { button } from '../../shared/forms.js';
import { encodePath } from '../../shared/http.js';
import { fileTile, folderTile } from '../../shared/icons.js';
import * as api from '../api.js';
import { confirmByTyping } from '../confirm.js';
import { card, crumbs, el, nameCell, pager, table } from '../dom.js';
import { bytes, count, date, plural } from '../format.js';
import { readsOf } from './activity/reads.js';
import { showHifadhi } from './hifadhi.js';

const ROWS = 50;
const UNNAMED = /^(sos|dtfc)\//; // the files of these spaces are read by their root, not by their path
const PUBLIC = /^(public|sos|dtfc)\//; // their reads are not logged
const PURPOSES = {
  public: 'Files outside accounts',
  sos: 'Files of SOS clients',
  dtfc: 'Files of dtfc clients',
  hifadhi: 'Files of Hifadhi clients',
};

export const files = {
  title: 'Files',
  help: 'docs/administer/take-down.html#delete-a-file',
  icon: 'folder',
  async show(view, { attempt, notify, place }) {
    if (place) {
      await showFolder(view, decodeURIComponent(place), attempt, notify);
    } else {
      const [{ Spaces }, policy] = await Promise.all([api.get('files'), api.get('policy')]);
      showSpaces(view, Spaces, policy.PublicAccess === 'none', { attempt, notify });
    }
  },
};

/** Asks, then frees the space of deleted files before the restore window ends. */
export async function freeDeleted({ notify }) {
  if (
    await confirmByTyping({
      title: 'Free the storage of deleted files now?',
      button: 'Free storage',
      word: 'free',
      text: 'If you restore the database from a recent backup, files that were deleted since then '
        + 'cannot be opened any more.',
    })
  ) {
    await api.post('network/release');
    notify('The storage of deleted files is being freed.');
  }
}

/**
 * Lists the spaces, and adds their sizes once they are counted. Those of the older systems are hidden while they are
 * empty; in a private drive, so is the public one.
 */
function showSpaces(view, spaces, isDrivePrivate, { attempt, notify }) {
  const sum = el('p', { role: 'status' });
  const box = card('');
  const figures = (usage, member, format) => ({
    has: (name) => !usage || usage.get(name)?.[member],
    cell: (name) => (usage ? format(usage.get(name)[member]) : '…'),
  });
  const isOptional = (name) => Object.hasOwn(PURPOSES, name) && (name !== 'public' || isDrivePrivate);
  const isShown = (name, space) => !isOptional(name) || space?.Files > 0 || space?.InTrash > 0;
  const draw = (usage) => box.replaceChildren(table('People and groups', [
    {
      title: 'Files of',
      cell: (name) =>
        nameCell(folderTile(), el('a', { href: link(`${name}/`) }, usage?.get(name)?.DisplayName ?? name),
          PURPOSES[name]),
    },
    { title: 'Files', kind: 'number', ...figures(usage, 'Files', count) },
    { title: 'Size', kind: 'number', ...figures(usage, 'Bytes', bytes) },
    { title: 'In the trash', kind: 'number spread', ...figures(usage, 'InTrash', count) },
  ], spaces.filter((name) => isShown(name, usage?.get(name))), 'There are no people or groups.'));
  const uploads = el('div');
  draw(null);
  view.replaceChildren(el('div', { class: 'head' }, el('h1', {}, 'Files'), sum), box, uploads,
    card('Deleted files',
      el('div', { class: 'aside' },
        el('p', {},
          'Their storage is freed after a few days. Until then, a restored backup of the database has all its files.'),
        button('Free it now', () => attempt(() => freeDeleted({ notify }))))));
  attempt(async () => {
    const [usage, { Uploads }] = await Promise.all([api.get('spaces'), api.get('storage')]);
    const total = (member) => usage.reduce((all, space) => all + space[member], 0);
    draw(new Map(usage.map((space) => [space.Name, space])));
    sum.textContent = `${plural(total('Files'), 'file')}, ${bytes(total('Bytes'))} with versions and trash`;
    uploads.append(Uploads ? uploadsCard(Uploads) : '');
  });
}

const uploadsCard = (uploads) =>
  card(`${plural(uploads, 'upload')} outside folders`,
    el('p', { class: 'soft' }, 'The public upload page and programs can store a file that has only a link. ',
      'To delete or block one, look it up under ', el('a', { href: '#diagnostics/objects' }, 'Diagnostics › Objects'),
      '.'));

/** A folder; `place` is the space and the path below it, with a slash at the end. */
async function showFolder(view, place, attempt, notify) {
  const space = place.split('/', 1)[0];
  const parent = place.slice(space.length + 1);
  const address = (path) => `files/${encodeURIComponent(space)}?path=${encodeURIComponent(path)}`;
  const box = card('');
  let pages = [''];
  const turn = (to) => {
    pages = to;
    return load();
  };
  const load = async () => {
    const found = await api.get(`${address(parent)}&limit=${ROWS}&after=${encodeURIComponent(pages.at(-1))}`);
    if (found.Entries.length === 0 && pages.length > 1) {
      await turn(pages.slice(0, -1)); // its last file has been deleted
      return;
    }
    box.replaceChildren(table('Files', [
      { title: 'Name', kind: 'name', cell: (entry) => entryName(place, entry) },
      { title: 'Size', kind: 'number spread', has: ({ Kind }) => Kind === 'file', cell: ({ Size }) => bytes(Size) },
      { title: 'Changed', kind: 'nowrap spread', cell: (entry) => date(entry.ModifiedAt) },
      {
        title: 'Actions',
        spoken: true,
        kind: 'actions',
        cell: (entry) =>
          [
            entry.Root
              ? el('a', {
                class: 'spread',
                href: `#diagnostics/objects/${entry.Root}`,
                'aria-label': `Copies of ${entry.Name}`,
              }, 'Copies')
              : null,
            entry.Kind === 'file' && !PUBLIC.test(place)
            && el('a', { class: 'spread', href: readsOf('file', entry.Id), 'aria-label': `Reads of ${entry.Name}` },
              'Reads'),
            el('button', {
              class: 'button small danger',
              type: 'button',
              'aria-label': `Delete ${entry.Name}`,
              click: () => drop(entry),
            }, 'Delete'),
          ]
            .filter((part) => part),
      },
    ], found.Entries, 'This folder is empty.'), pager(pages, found.Next, (to) => attempt(() => turn(to))));
  };
  const drop = async (entry) => {
    const isFolder = entry.Kind === 'folder';
    if (
      await confirmByTyping({
        title: `Delete “${entry.Name}”?`,
        button: 'Delete',
        word: 'delete',
        text: (isFolder ? 'The folder is deleted with everything in it' : 'The file is deleted with all its versions')
          + ', for everyone. It does not go to the trash.',
      })
    ) {
      await attempt(async () => {
        await api.remove(address(parent + entry.Name + (isFolder ? '/' : '')));
        await load();
        notify(`“${entry.Name}” is deleted.`);
      });
    }
  };
  await learnNames([space]);
  const canBrowse = !UNNAMED.test(place) && await api.ownAccount() !== null;
  view.replaceChildren(
    el('div', { class: 'head' }, heading(place),
      canBrowse
        && el('div', { class: 'row' }, el('a', { class: 'button', href: `../drive/#trash/${space}` }, 'Open trash'),
          el('a', { class: 'button primary', href: `../drive/${link(place)}` }, 'Open in the drive'))),
    box,
  );
  await load();
  if (place === 'hifadhi/') {
    await showHifadhi(view, attempt, notify);
  }
}

/** Breadcrumbs from the list of spaces to the folder. */
function heading(place) {
  const names = place.split('/').slice(0, -1);
  const titles = names.with(0, displayName(names[0]));
  const above = titles.slice(0, -1).map((title, i) => [title, link(`${names.slice(0, i + 1).join('/')}/`)]);
  return crumbs([['Files', '#files'], ...above], titles.at(-1));
}

function entryName(place, entry) {
  if (entry.Kind === 'folder') {
    return nameCell(folderTile(), el('a', { href: link(`${place}${entry.Name}/`) }, entry.Name));
  }
  const path = UNNAMED.test(place) ? `object/${entry.Root}` : `files/${encodePath(place + entry.Name)}`;
  return nameCell(fileTile(entry.Name), el('a', { href: `../api/drive/${path}` }, entry.Name),
    `${bytes(entry.Size)}, ${date(entry.ModifiedAt)}`, 'folded');
}

const link = (place) => `#files/${encodePath(place)}`;
