// The views of the trash: all that the account can restore, the trash of one `space`, and one `group` of items that
// were deleted together. "Empty trash" affects only the view's `space`, which is the account's own in the first one.

import { displayName } from '../shared/display-names.js';
import { el } from '../shared/dom.js';
import { HttpError, drive, send } from '../shared/http.js';
import { rich, t } from '../shared/language.js';
import { HISTORY_CUT } from '../shared/usage.js';
import { account, isReceived, locationOf, may, mayPurge, titleOf } from './account.js';
import { parentOf, trashHash } from './address.js';
import { aboutUnreadable, cursorOf, listTrash } from './api.js';
import { isReadable } from './crypto/keyring.js';
import { decryptEntries } from './encrypted.js';
import { lockedView } from './locked.js';
import { followSpaces } from './recent.js';
import { reloadView } from './reload.js';
import { grouped, itemOf, rowOf } from './trash-groups.js';

const USUAL_DAYS = 30; // for a space whose settings the account does not get
const WAS_IN = {
  title: t('Was in'),
  text: (item) =>
    [
      item.IsMoved && t('Moved'),
      item.IsPartial && t('Incomplete'),
      isReceived(item)
        ? [displayName(item.Space), ...parentOf(item).Path.split('/').slice(0, -1)].join(' › ')
        : locationOf(item),
    ].filter(Boolean).join(' · '),
};
const EMPTY = ['delete', t('The trash is empty'), t('What you delete appears here.')];
let pageCount = 1; // grows when the user asks for older items

export async function trash(accountLoaded, [space, group]) {
  await accountLoaded;
  return { title: t('Trash'), ...await (space ? trashOf(space, group) : wholeTrash()), isTrash: true };
}

async function wholeTrash() {
  const isStale = await followSpaces();
  const { deletions, hasMore } = await loadDeletions();
  const readable = deletions.filter(({ Space }) => isReadable(Space));
  const items = (await Promise.all(readable.map(rowOfDeletion))).filter(Boolean);
  const locked = [...new Set(deletions.map(({ Space }) => Space))].filter((space) => !isReadable(space));
  const spaces = account.spaces.filter(({ Name }) =>
    Name === account.name || items.some(({ Space }) => Space === Name)
  );
  const showMore = () => {
    pageCount++;
    reloadView(items.at(-1)?.key);
  };
  return {
    space: account.name,
    isWhole: true,
    items,
    isOrdered: true,
    column: WAS_IN,
    isStale,
    showMore: hasMore ? showMore : null,
    offersEmptying: isReadable(account.name) && (hasMore || items.some(({ Space }) => Space === account.name)),
    about: [about(spaces, readable, readable.length - items.length), ...locked.map(lockedNote)],
    empty: deletions.length === 0
      ? EMPTY
      : ['lock', t('The deleted files are encrypted'), t('They appear here once they can be decrypted.')],
  };
}

async function loadDeletions() {
  const pages = [];
  do {
    const after = pages.at(-1)?.Next;
    pages.push(await send('GET', drive(`recent/deletions${after ? `?after=${after}` : ''}`)));
  } while (pages.length < pageCount && pages.at(-1).Next);
  return { deletions: pages.flatMap((page) => page.Entries), hasMore: pages.at(-1).Next !== null };
}

/** Resolves with null if a name cannot be decrypted. */
async function rowOfDeletion(deletion) {
  const ends = await decryptEntries(deletion, [deletion, { ...deletion, Path: deletion.LastPath }], 'Path');
  if (ends.length < 2) {
    return null;
  }
  return deletion.Count === 1 ? itemOf(ends[0]) : rowOf(ends.map(itemOf), deletion.Count);
}

const lockedNote = (Space) =>
  el('span', { class: 'locked-trash' }, rich('“{name}” has deleted files that are encrypted. <a>Unlock them</a>', {
    name: titleOf({ Space, Path: '' }),
    a: (...text) => el('a', { href: trashHash({ Space }) }, text),
  }));

async function trashOf(space, group) {
  const top = { Space: space, Path: '' };
  if (!account.isAdministrator && !(may('read', top) && may('delete', top))) {
    throw new HttpError(404, t('There is no such folder.'));
  }
  const locked = await lockedView(space);
  if (locked) {
    return { ...locked, space };
  }
  const cursor = await cursorOf(space);
  const { entries, unreadable } = await listTrash(space);
  const settings = account.isAdministrator && isReceived(top)
    ? await send('GET', drive(`account/spaces/${space}`))
    : account.spaces.find(({ Name }) => Name === space) ?? { HistoryDays: USUAL_DAYS };
  const items = entries.filter((entry) => !group || entry.Group === group).map(itemOf)
    .sort((one, other) => Date.parse(other.DeletedAt) - Date.parse(one.DeletedAt));
  const view = {
    space,
    column: WAS_IN,
    about: about([settings], entries, unreadable),
    isStale: async () => await cursorOf(space) !== cursor,
  };
  return group
    ? {
      ...view,
      title: t('Removed together'),
      group,
      items,
      empty: ['delete', t('Nothing is left'), t('Go back to the trash.')],
    }
    : {
      ...view,
      title: titleOf(top),
      items: grouped(items),
      isOrdered: true,
      offersEmptying: items.length > 0 && mayPurge(top),
      empty: ['delete', t('Nothing was deleted here'), t('What you delete appears here.')],
    };
}

function about(spaces, entries, unreadable) {
  const days = spaces.map(({ HistoryDays }) => HistoryDays);
  const [least, most] = [Math.min(...days), Math.max(...days)];
  return [
    least === most
      ? t('Deleted files and folders can be restored for {days, plural, one {# day} other {# days}}.', { days: most })
      : t('Deleted files and folders can be restored for {least} to {most} days, depending on where they were.', {
        least,
        most,
      }),
    !entries.every(mayPurge) && t('In a group, only a manager can delete them sooner.'),
    entries.some(({ IsPartial }) => IsPartial) && t('Incomplete items lack files or their last changes.'),
    entries.some(({ IsMoved }) => IsMoved) && t('Moved items were not deleted; restoring one makes a copy.'),
    spaces.some(({ HistoryCutAt }) => HistoryCutAt) && HISTORY_CUT,
    entries.some(({ EndsAt }) => EndsAt.startsWith('9999'))
    && t('Files that an S3 program keeps as versions stay until deleted.'),
    aboutUnreadable(unreadable),
  ].filter(Boolean).join(' ');
}
