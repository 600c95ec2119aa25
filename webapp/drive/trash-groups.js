// Shows the items of a trash that were deleted together as one row. It has their `Count`.

import { list } from '../shared/format.js';
import { t } from '../shared/language.js';
import { titleOf } from './account.js';
import { parentOf } from './address.js';
import { listTrash } from './api.js';
import { byName } from './sorting.js';

/** The number of items that these rows stand for. */
export const countOf = (rows) => rows.reduce((sum, row) => sum + (row.Count ?? 1), 0);

/** Turns an entry of a trash into an item of a view. */
export const itemOf = (entry) => ({
  ...entry,
  key: `${entry.Space}/${entry.Number}`,
  Name: titleOf(entry),
  ModifiedAt: entry.DeletedAt,
});

/** Resolves with the items that these rows stand for. */
export async function itemsOf(rows) {
  const groups = rows.filter(({ Count }) => Count > 1);
  const ids = new Set(groups.map(({ Group }) => Group));
  const trashes = await Promise.all([...new Set(groups.map(({ Space }) => Space))].map(listTrash));
  return [
    ...rows.filter(({ Group }) => !ids.has(Group)),
    ...trashes.flatMap(({ entries }) => entries).filter(({ Group }) => ids.has(Group)).map(itemOf),
  ];
}

/** Returns one row for each group. The row of a single item is that item. */
export const grouped = (items) =>
  [...Map.groupBy(items, (item) => item.Group).values()].map((members) => (members.length === 1
    ? members[0]
    : rowOf(members.toSorted(byName), members.length))
  );

/** The row of `Count` items looks like a folder in the deepest folder that had all `known` ones, two or more. */
export function rowOf(known, Count) {
  const [first, second] = known;
  const { Space, Group, IsMoved, ModifiedAt, DeletedBy } = first;
  const folder = commonFolder({ Space, Path: first.Path.replace(/[^/]*$/, '') }, known);
  const names = Count === 2
    ? list([first.Name, second.Name])
    : t('{name} and {count} more', { name: first.Name, count: Count - 1 });
  return {
    key: Group,
    Space,
    Path: `${folder.Path}${Group}/`,
    Name: t('{folder}: {names}', { folder: titleOf(folder), names }),
    Group,
    Count,
    IsMoved,
    IsPartial: known.some((item) => item.IsPartial),
    ModifiedAt,
    DeletedBy,
  };
}

const commonFolder = (folder, items) => (items.every((item) => item.Path.startsWith(folder.Path))
  ? folder
  : commonFolder(parentOf(folder), items));
