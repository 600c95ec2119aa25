// A folder of a restore point, page by page.

import { button } from '../../../shared/forms.js';
import { encodePath } from '../../../shared/http.js';
import { fileTile, folderTile } from '../../../shared/icons.js';
import * as api from '../../api.js';
import { card, crumbs, el, nameCell, pager, table } from '../../dom.js';
import { at, bytes, date } from '../../format.js';
import { bringBack } from './restores.js';

const isFile = ({ Name }) => !Name.endsWith('/');
const link = (names) => `#backups/${encodePath(names.join('/'))}/`;

/** `place` is the number of the point, then the space and its folders, each followed by a slash. */
export async function showFolder(view, { attempt, place }) {
  const names = decodeURIComponent(place).split('/').slice(0, -1);
  const point = Number(names[0]);
  const folder = names.slice(1).map((name) => `${name}/`).join('');
  const time = el('p');
  const box = card('');
  const nameOf = ({ Name, Size, ModifiedAt }) => (isFile({ Name })
    ? nameCell(fileTile(Name), Name, `${bytes(Size)}, ${date(ModifiedAt)}`, 'folded')
    : nameCell(folderTile(), el('a', { href: link([...names, Name.slice(0, -1)]) }, Name.slice(0, -1))));
  const load = async (pages) => {
    const { Time, Entries, Next } = await api.get(
      `restore-points/${point}/files?${new URLSearchParams({ path: folder, from: pages.at(-1) })}`,
    );
    time.textContent = `As it was on ${at(Time)}`;
    box.replaceChildren(table('Files', [
      { title: 'Name', kind: 'name', cell: nameOf },
      { title: 'Size', kind: 'number spread', has: isFile, cell: ({ Size }) => bytes(Size) },
      { title: 'Changed', kind: 'nowrap spread', has: isFile, cell: ({ ModifiedAt }) => date(ModifiedAt) },
      {
        title: 'Actions',
        spoken: true,
        kind: 'actions',
        cell: ({ Name }) => button('Bring back', () => bringBack(point, folder, Name), 'small', Name),
      },
    ], Entries, 'This folder was empty.'), pager(pages, Next, (to) => attempt(() => load(to))));
  };
  view.replaceChildren(el('div', { class: 'head' }, heading(names), time), box);
  await load(['']);
}

function heading(names) {
  const titles = [`Restore point ${names[0]}`, ...names.slice(1)];
  const above = titles.slice(0, -1).map((title, i) => [title, link(names.slice(0, i + 1))]);
  return crumbs([['Backups', '#backups'], ...above], titles.at(-1));
}
