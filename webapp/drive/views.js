// Loads what an address shows. A view has a `title`, its `items`, a `column` that says more about each item, and the
// icon, heading and text for the case that it is `empty`. It may have a `folder`, and a line `about` itself. If it
// `isOrdered`, its items cannot be sorted in another way. If it has `isStale`, that resolves with true once it has
// changed on the server. A view of an earlier time has the folder `past` instead of `folder`.

import { displayName } from '../shared/display-names.js';
import { isActive, isBucket, noteOf, subjectOf } from '../shared/shares.js';
import { plural } from '../shared/format.js';
import { takeOverButton } from '../shared/hand-over.js';
import { HttpError, drive, send } from '../shared/http.js';
import { HISTORY_CUT } from '../shared/usage.js';
import { PUBLIC, account, contains, isReceived, isSame, isViewer, locationOf, may, mayPurge, titleOf,
  topFolders } from './account.js';
import { parentOf } from './address.js';
import { cursorOf, info, listFolder, listTrash } from './api.js';
import { isEncrypted } from './crypto/keyring.js';
import { favourites } from './favourites.js';
import { lockedView } from './locked.js';
import { isDeclined } from './mounts.js';
import { recent } from './recent.js';
import { search } from './search/results.js';
import { grouped } from './trash-groups.js';

const LOCATION = { title: 'Location', text: locationOf };
const WAS_IN = {
  title: 'Was in',
  text: (item) =>
    [
      item.IsMoved && 'Moved',
      item.IsPartial && 'Incomplete',
      isReceived(item)
        ? [displayName(item.Space), ...parentOf(item).Path.split('/').slice(0, -1)].join(' › ')
        : locationOf(item),
      deleterOf(item),
    ]
      .filter(Boolean).join(' · '),
};
const SHARED_WITH = {
  title: 'Shared with',
  text: (item) => {
    const shares = sharesOf(item).filter(isActive);
    const people = shares.filter((share) => share.Kind !== 'link').map(subjectOf);
    const links = shares.length - people.length;
    const ended = sharesOf(item).filter(({ State }) => ['ended', 'used-up'].includes(State)).length;
    const stopped = sharesOf(item).length - shares.length - ended;
    return distinct(
      [
        ...people,
        links > 0 && plural(links, 'link'),
        ended > 0 && plural(ended, 'ended share'),
        stopped > 0 && `${plural(stopped, 'share')} not working`,
      ].filter(Boolean),
    );
  },
  icon: (item) => (sharesOf(item).some((share) => share.Kind === 'link') ? 'link' : 'people'),
};
const SHARED_BY = {
  title: 'Shared by',
  text: (item) => distinct(account.received.filter((share) => contains(share, item)).map((share) => share.CreatedBy)),
};
const VIEWS = new Map(Object.entries({ files, past, search, recent, favourites, received, shared, trash }));

/** The items of a group have one deleter. */
function deleterOf(item) {
  const { DeletedBy } = item.members?.[0] ?? item;
  return DeletedBy && DeletedBy !== account.name
    && `by ${DeletedBy.startsWith('link ') ? 'a link' : displayName(DeletedBy)}`;
}

const sharesOf = (item) => account.shares.filter((share) => isSame(share, item));
const distinct = (texts) => [...new Set(texts)].join(', ');
const keyOf = ({ Space, Path }) => `${Space}/${Path}`;

/** `accountLoaded` resolves when `account` is up to date; a folder is listed meanwhile. */
export function loadView([name, ...rest], accountLoaded) {
  return VIEWS.has(name) ? VIEWS.get(name)(accountLoaded, rest) : files(accountLoaded, []);
}

/**
 * @param {string[]} names
 * @returns {import('./address.js').Place & {Rights?: string[]}}
 */
function folderOf([space, ...names]) {
  if ([space, ...names].some((name) => name === '.' || name === '..')) {
    throw new HttpError(404, 'There is no such folder.');
  }
  return { Space: space || account.name, Path: names.join('/').replace(/[^/]$/, '$&/') };
}

async function files(accountLoaded, names) {
  const folder = folderOf(names);
  if (account.spaces.length === 0 || isEncrypted(folder)) {
    await accountLoaded; // no name is sent before it is known whether it must be encrypted
  }
  const [outcome] = await Promise.allSettled([listFolder(folder), accountLoaded]);
  const locked = await lockedView(folder.Space);
  if (locked) {
    return locked;
  }
  const isAddOnly = !may('see', folder) && may('add', folder);
  if (outcome.status === 'rejected' && !isAddOnly) {
    throw outcome.reason;
  }
  const listing = outcome.status === 'fulfilled' ? outcome.value : undefined;
  folder.Rights = listing?.Rights;
  return {
    title: titleOf(folder),
    folder,
    items: [...listing?.items ?? [], ...mountsIn(folder)],
    empty: emptyFolder(folder),
    isStale: listing?.Tag && (async () => (await info(folder)).Tag !== listing.Tag),
    column: columnOf(folder),
    about: isEncrypted(folder)
      ? `Encrypted in your browser. The server cannot read these files.${aboutUnreadable(listing?.unreadable)}`
      : audienceOf(folder),
  };
}

const mountsIn = (folder) => account.mounts.filter((item) => !isDeclined(item) && isSame(parentOf(item), folder));

/** A viewer does not get the shares of the group, so an empty column would say that there are none. */
function columnOf(folder) {
  if (isViewer(folder)) {
    return { title: 'Owner', text: () => titleOf({ Space: folder.Space, Path: '' }) };
  }
  return isReceived(folder) ? SHARED_BY : SHARED_WITH;
}

/**
 * @param {Promise<unknown>} accountLoaded
 * @param {string[]} names
 */
async function past(accountLoaded, [at, ...names]) {
  await accountLoaded;
  const folder = { ...folderOf(names), at };
  const locked = await lockedView(folder.Space);
  if (locked) {
    return locked;
  }
  const { items, unreadable } = await listFolder(folder);
  return {
    title: titleOf(folder),
    past: folder,
    items,
    column: LOCATION,
    about: aboutUnreadable(unreadable) || null,
    empty: ['folder', 'This folder was empty', 'Choose “Other time” to find your files.'],
  };
}

const aboutUnreadable = (unreadable) => (unreadable > 0
  ? ` ${plural(unreadable, 'name')} could not be decrypted. The list is incomplete.`
  : '');

/** Says who else can see the folder, because a row shows only its own shares. A recipient gets the notes. */
function audienceOf(folder) {
  if (folder.Space === PUBLIC) {
    return 'Everyone who can use this server can open these files.';
  }
  const noted = account.received.filter((share) => share.Note && contains(share, folder));
  if (isReceived(folder) && noted.length > 0) {
    return noted.map(({ CreatedBy, Note }) => noteOf({ Note: `${CreatedBy}: ${Note}` }));
  }
  if (isViewer(folder) && !may('add', folder)) {
    return 'You are a viewer in this group: you can open and download these files.';
  }
  const shares = account.shares.filter((share) =>
    contains(share, folder) && share.Rights.includes('see')
    && isActive(share) && !(isBucket(share) && share.With === null)
  );
  const inSentence = (share) => (subjectOf(share) === share.WithDisplayName
    ? share.WithDisplayName
    : subjectOf(share).toLowerCase());
  return shares.length > 0 && `Shared with ${distinct(shares.map(inSentence))}`;
}

function emptyFolder(folder) {
  if (!may('add', folder)) {
    return ['folder', 'This folder is empty', 'Files appear here when others add them.'];
  }
  if (!may('see', folder)) {
    return ['upload', 'Add files to this folder', 'You can add files, but you cannot see what is in the folder.'];
  }
  return isSame(folder, topFolders()[0]) && !isEncrypted(folder)
    ? ['upload', 'Upload your first files', 'Choose them, or drop them here. They stay private until you share them.']
    : ['upload', 'This folder is empty', 'Choose files, or drop them here.'];
}

async function received(accountLoaded) {
  await accountLoaded;
  const declined = account.mounts.filter(isDeclined);
  const isAccepted = (share) => !declined.some(({ mount }) => mount.Target === keyOf(share));
  return {
    title: 'Shared with me',
    items: [
      ...await sharedItems(account.received.filter(isAccepted)),
      ...declined.map((item) => ({ ...item, key: item.mount.Target })),
    ],
    column: SHARED_BY,
    empty: ['people', 'Nothing is shared with you yet', `Others find you by your name: ${account.name}.`],
  };
}

async function shared(accountLoaded) {
  await accountLoaded;
  const stopped = account.shares.filter(({ MayTakeOver }) => MayTakeOver);
  return {
    title: 'Shared by me',
    items: await sharedItems(account.shares),
    column: SHARED_WITH,
    about: stopped.length > 0
      && [
        `${plural(stopped.length, 'link')} stopped working. `,
        takeOverButton(stopped, 'stopped links', () => location.reload()),
      ],
    empty: ['link', 'You have not shared anything yet', 'Choose “Share” in the menu of a file or folder.'],
  };
}

/** One item for each shared file or folder. An item whose size and type cannot be loaded is listed without them. */
function sharedItems(shares) {
  return Promise.all(Array.from(new Map(shares.map((share) => [keyOf(share), share])), async ([key, share]) => ({
    MediaType: '',
    ...await info(share).catch(() => null),
    key,
    Space: share.Space,
    Path: share.Path,
    Name: titleOf(share),
  })));
}

/** Shows the trash of one space, so that emptying it affects no other; or one group of that trash. */
async function trash(accountLoaded, [name, group]) {
  await accountLoaded;
  const space = name || account.name;
  if (!account.isAdministrator && !topFolders().some((top) => top.Space === space && !isViewer(top))) {
    throw new HttpError(404, 'There is no such trash.');
  }
  const locked = await lockedView(space);
  if (locked) {
    return { ...locked, title: 'Trash', isTrash: true, space };
  }
  const cursor = await cursorOf(space);
  const { entries, unreadable } = await listTrash(space);
  const { HistoryDays = 30, HistoryCutAt } = isReceived({ Space: space })
    ? await send('GET', drive(`account/spaces/${space}`))
    : account.spaces.find(({ Name }) => Name === space) ?? {};
  const about = `Deleted files and folders can be restored for ${plural(HistoryDays, 'day')}.`
    + (mayPurge({ Space: space }) ? '' : ' Only a manager of the group can delete them sooner.')
    + (entries.some(({ IsPartial }) => IsPartial) ? ' Incomplete items lack files or their last changes.' : '')
    + (entries.some(({ IsMoved }) => IsMoved) ? ' Moved items were not deleted; restoring one makes a copy.' : '')
    + (HistoryCutAt ? ` ${HISTORY_CUT}` : '')
    + (entries.some(({ EndsAt }) => EndsAt.startsWith('9999')) ? ' Versions of S3 objects stay until deleted.' : '')
    + aboutUnreadable(unreadable);
  const items = entries.filter((entry) => !group || entry.Group === group).map((entry) => ({
    ...entry,
    key: `${entry.Space}/${entry.Number}`,
    Name: titleOf(entry),
    ModifiedAt: entry.DeletedAt,
  }));
  const view = { isTrash: true, space, column: WAS_IN, about, isStale: async () => await cursorOf(space) !== cursor };
  return group
    ? {
      ...view,
      title: 'Removed together',
      group,
      items,
      empty: ['delete', 'Nothing is left', 'Go back to the trash.'],
    }
    : {
      ...view,
      title: 'Trash',
      items: grouped(items),
      empty: ['delete', 'The trash is empty', 'What you delete appears here.'],
    };
}
