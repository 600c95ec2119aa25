// Shows the items of a trash that were deleted together as one row. It has their `Count`, and has the items as its
// `members` once they are loaded.

import { list } from '../shared/format.js';
import { t } from '../shared/language.js';
import { titleOf } from './account.js';
import { parentOf } from './address.js';
import { listTrash } from './api.js';
import { byName } from './sorting.js';

/** The number of items that these rows stand for. */
export const countOf = (rows) => rows.reduce((sum, row) => sum + (row.Count ?? 1), 0);

/** Returns the items that these rows stand for. Their members must be loaded. */
export const membersOf = (rows) => rows.flatMap((row) => row.members ?? row);

/** Turns an entry of a trash into an item of a view. */
export const itemOf = (entry) => ({
  ...entry,
  key: `${entry.Space}/${entry.Number}`,
  Name: titleOf(entry),
  ModifiedAt: entry.DeletedAt,
});

/** Resolves with the rows, of which each group has its members. */
export async function withMembers(rows) {
  const lacksMembers = (row) => row.Count > 1 && !row.members;
  const groups = new Map();
  for (const space of new Set(rows.filter(lacksMembers).map(({ Space }) => Space))) {
    const { entries } = await listTrash(space);
    Map.groupBy(entries.map(itemOf), ({ Group }) => Group).forEach((members, group) => groups.set(group, members));
  }
  return rows.map((row) => (lacksMembers(row) ? { ...row, members: groups.get(row.Group) ?? [] } : row));
}

/** Returns one row for each group. The row of a single item is that item. */
export const grouped = (items) =>
  [...Map.groupBy(items, (item) => item.Group).values()].map((members) => (members.length === 1
    ? members[0]
    : { ...rowOf(members.toSorted(byName), members.length), members })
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
