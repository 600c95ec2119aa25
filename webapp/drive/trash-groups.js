// Shows the items of a trash that were deleted together as one row, which has them as its `members`.

import { count } from '../shared/format.js';
import { titleOf } from './account.js';
import { parentOf } from './address.js';
import { byName } from './sorting.js';

/** Returns the items of the trash that these rows stand for. */
export const membersOf = (rows) => rows.flatMap((row) => row.members ?? row);

/** Returns one row for each group. The row of a single item is that item. */
export const grouped = (items) =>
  [...Map.groupBy(items, (item) => item.Group).values()]
    .map((members) => (members.length === 1 ? members[0] : rowOf(members)));

/** The row looks like a folder in the deepest folder that had all its members. */
function rowOf(members) {
  const [first, second] = members.toSorted(byName);
  const { Space, Group, IsMoved, ModifiedAt } = first;
  const folder = commonFolder({ Space, Path: first.Path.replace(/[^/]*$/, '') }, members);
  const others = members.length === 2 ? second.Name : `${count(members.length - 1)} more`;
  return {
    key: Group,
    Space,
    Path: `${folder.Path}${Group}/`,
    Name: `${titleOf(folder)}: ${first.Name} and ${others}`,
    Group,
    IsMoved,
    IsPartial: members.some((item) => item.IsPartial),
    ModifiedAt,
    members,
  };
}

const commonFolder = (folder, items) => (items.every((item) => item.Path.startsWith(folder.Path))
  ? folder
  : commonFolder(parentOf(folder), items));
