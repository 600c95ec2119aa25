// The order of the list. Folders always come first, and "photo 2" comes before "photo 10".

import { compareNames } from '../shared/format.js';
import { isFolder } from '../shared/shares.js';

const NUMBERS = { size: (item) => item.Size ?? 0, changed: (item) => Date.parse(item.ModifiedAt) || 0 };

export const order = { column: 'name', isAscending: true };

export const byName = (one, other) => compareNames(one.Name, other.Name);

/** Sorts by another column, or reverses the order. The largest and the newest files come first. */
export function sortBy(column) {
  order.isAscending = column === order.column ? !order.isAscending : column === 'name';
  order.column = column;
}

export function sorted(items) {
  const sign = order.isAscending ? 1 : -1;
  const byColumn = order.column === 'name'
    ? (one, other) => byName(one.item, other.item)
    : (one, other) => one.number - other.number;
  return items.map((item) => ({ item, isFolder: isFolder(item), number: NUMBERS[order.column]?.(item) }))
    .sort((one, other) => other.isFolder - one.isFolder || sign * byColumn(one, other) || byName(one.item, other.item))
    .map(({ item }) => item);
}
