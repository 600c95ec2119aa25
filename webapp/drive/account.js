// The signed-in account: its spaces, its shares, and the rights that follow from them.

import { allShares, isFolder, nameOf } from '../shared/shares.js';
import { drive, send } from '../shared/http.js';
import { t } from '../shared/language.js';
import { parentOf } from './address.js';
import { isEncrypted, loadKeys } from './crypto/keyring.js';
import { loadMounts } from './mounts.js';

export const PUBLIC = 'public';

/** `shares` are in the spaces of the account, `received` in those of others. */
export const account = {
  name: null,
  isAdministrator: false,
  isDrivePrivate: false,
  sendsMail: false,
  spaces: [],
  shares: [],
  received: [],
  mounts: [],
  favouriteIds: new Set(),
};

export async function loadAccount() {
  const [{ Spaces }, shares, received, mounts, { Ids }] = await Promise.all([
    send('GET', drive('account')),
    allShares('shares'),
    allShares('shares/received'),
    loadMounts(),
    send('GET', drive('favourites/ids')),
    loadKeys(),
  ]);
  account.favouriteIds = new Set(Ids);
  account.spaces = Spaces;
  account.mounts = mounts;
  account.shares = shares.filter((share) => !share.IsInTrash);
  account.received = received.filter((share) => !share.IsInTrash);
}

/** Whether the item is in the space of the account or of one of its groups. */
export const isOwn = ({ Space }) => account.spaces.some(({ Name }) => Name === Space);

/** viewer, editor or manager; undefined in the space of others. An account is the manager of its own space. */
const roleIn = ({ Space }) => account.spaces.find(({ Name }) => Name === Space)?.Role;

export const isViewer = (item) => roleIn(item) === 'viewer';

export const isManager = (item) => roleIn(item) === 'manager';

export const mayShare = (item) => isOwn(item) && !isViewer(item) && !isEncrypted(item) && !item.at && !item.mount;

export const mayRewind = (item) => isManager(item) || (account.isAdministrator && isOwn(item));

/** Whether to offer deleting versions and the trash for good. */
export const mayPurge = (item) => isManager(item) || account.isAdministrator || item.Space === PUBLIC;

export const isReceived = (item) => !isOwn(item) && item.Space !== PUBLIC;

export const isSame = (one, other) => one.Space === other.Space && one.Path === other.Path;

/** Whether `item` is `outer` or lies below it. */
export const contains = (outer, item) =>
  outer.Space === item.Space
  && (isFolder(outer) ? item.Path.startsWith(outer.Path) : item.Path === outer.Path);

/** Whether to offer an action that needs this right. In the public space, only the server knows who has it. */
export const may = (right, item) =>
  (isViewer(item) ? ['see', 'read'].includes(right) : !isReceived(item))
  || item.Rights?.includes(right)
  || account.received.some((share) => contains(share, item) && share.Rights.includes(right));

export const mayMove = (item) =>
  item.mount?.MayMove
    ?? (item.Path !== '' && !item.at && ['read', 'change', 'delete'].every((right) => may(right, item)));

/** Whether items can be moved or copied into the folder. */
export const takesFiles = (folder) => may('see', folder) && may('add', folder);

/** The top folders of the account, of its groups and, unless the drive is private, of the public space. */
export const topFolders = () =>
  [
    account.name,
    ...account.spaces.filter((space) => space.IsGroup)
      .map((space) => space.Name),
    ...account.isDrivePrivate ? [] : [PUBLIC],
  ].map((Space) => ({ Space, Path: '' }));

export function titleOf(item) {
  if (item.Path === '' && item.Space === account.name) {
    return t('My files');
  }
  if (item.Path === '' && item.Space === PUBLIC) {
    return t('Public files');
  }
  return nameOf(item);
}

/** The title in quotation marks, for a sentence. */
export const quoted = (item) => t('“{name}”', { name: titleOf(item) });

/** The folders above an item that the account may open, from the top down. */
export function foldersAbove(item) {
  const parent = parentOf(item);
  return item.Path !== '' && may('see', parent) ? [...foldersAbove(parent), parent] : [];
}

/** Describes where an item is, for example "My files › Photos". */
export const locationOf = (item) =>
  [...isReceived(item) ? [t('Shared with me')] : [], ...foldersAbove(item).map(titleOf)]
    .join(' › ');

/** The column of a view whose items are in several folders. */
export const LOCATION = { title: t('Location'), text: locationOf };
