// Loads what an address shows. A view has a `title`, its `items`, a `column` that says more about each item, and the
// icon, heading and text for the case that it is `empty`. It may have a `folder`, and a line `about` itself. If it
// `isOrdered`, its items cannot be sorted in another way. If it has `isStale`, that resolves with true once it has
// changed on the server. A view of an earlier time has the folder `past` instead of `folder`.

import { creatorOf, isActive, isBucket, noteOf, subjectOf } from '../shared/shares.js';
import { list } from '../shared/format.js';
import { takeOverButton } from '../shared/hand-over.js';
import { HttpError } from '../shared/http.js';
import { t } from '../shared/language.js';
import { LOCATION, PUBLIC, account, contains, isReceived, isSame, isViewer, may, titleOf,
  topFolders } from './account.js';
import { parentOf } from './address.js';
import { aboutUnreadable, info, listFolder } from './api.js';
import { isEncrypted } from './crypto/keyring.js';
import { favourites } from './favourites.js';
import { lockedView } from './locked.js';
import { isDeclined } from './mounts.js';
import { recent } from './recent.js';
import { search } from './search/results.js';

const SHARED_WITH = {
  title: t('Shared with'),
  text: (item) => {
    const shares = sharesOf(item).filter(isActive);
    const people = shares.filter((share) => share.Kind !== 'link').map(subjectOf);
    const links = shares.length - people.length;
    const ended = sharesOf(item).filter(({ State }) => ['ended', 'used-up'].includes(State)).length;
    const stopped = sharesOf(item).length - shares.length - ended;
    return distinct(
      [
        ...people,
        links > 0 && t('{count, plural, one {# link} other {# links}}', { count: links }),
        ended > 0 && t('{count, plural, one {# ended share} other {# ended shares}}', { count: ended }),
        stopped > 0 && t('{count, plural, one {# share} other {# shares}} not working', { count: stopped }),
      ].filter(Boolean),
    );
  },
  icon: (item) => (sharesOf(item).some((share) => share.Kind === 'link') ? 'link' : 'people'),
  people: (item) => sharesOf(item).filter((share) => isActive(share) && share.Kind === 'account').map(subjectOf),
};
const SHARED_BY = {
  title: t('Shared by'),
  text: (item) => distinct(sharersOf(item)),
  people: (item) => sharersOf(item),
};
const trash = async (accountLoaded, names) => (await import('./trash.js')).trash(accountLoaded, names);
const VIEWS = new Map(Object.entries({ files, past, search, recent, favourites, received, shared, trash }));

const sharesOf = (item) => account.shares.filter((share) => isSame(share, item));
const sharersOf = (item) => account.received.filter((share) => contains(share, item)).map(creatorOf);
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
    throw new HttpError(404, t('There is no such folder.'));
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
      ? [t('Encrypted in your browser. The server cannot read these files.'), aboutUnreadable(listing?.unreadable)]
        .filter(Boolean).join(' ')
      : audienceOf(folder),
  };
}

const mountsIn = (folder) => account.mounts.filter((item) => !isDeclined(item) && isSame(parentOf(item), folder));

/** A viewer does not get the shares of the group, so an empty column would say that there are none. */
function columnOf(folder) {
  if (isViewer(folder)) {
    return { title: t('Owner'), text: () => titleOf({ Space: folder.Space, Path: '' }) };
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
    about: aboutUnreadable(unreadable),
    empty: ['folder', t('This folder was empty'), t('Choose “Other time” to find your files.')],
  };
}

/** Says who else can see the folder, because a row shows only its own shares. A recipient gets the notes. */
function audienceOf(folder) {
  if (folder.Space === PUBLIC) {
    return t('Everyone who can use this server can open these files.');
  }
  const noted = account.received.filter((share) => share.Note && contains(share, folder));
  if (isReceived(folder) && noted.length > 0) {
    return noted.map((share) => noteOf({ Note: `${creatorOf(share)}: ${share.Note}` }));
  }
  if (isViewer(folder) && !may('add', folder)) {
    return t('You are a viewer in this group: you can open and download these files.');
  }
  const shares = account.shares.filter((share) =>
    contains(share, folder) && share.Rights.includes('see')
    && isActive(share) && !(isBucket(share) && share.With === null)
  );
  const isNamed = (share) => subjectOf(share) === share.WithDisplayName;
  const names = [...new Set(shares.filter(isNamed).map(subjectOf))];
  return [
    names.length > 0 && t('Shared with {names}', { names: list(names) }),
    shares.some(({ Kind }) => Kind === 'link') && t('Shared with anyone with the link'),
    shares.some((share) => share.Kind !== 'link' && !isNamed(share)) && t('Shared with everyone'),
  ].filter(Boolean).join(' · ') || null;
}

function emptyFolder(folder) {
  if (!may('add', folder)) {
    return ['folder', t('This folder is empty'), t('Files appear here when others add them.')];
  }
  if (!may('see', folder)) {
    return [
      'upload',
      t('Add files to this folder'),
      t('You can add files, but you cannot see what is in the folder.'),
    ];
  }
  return isSame(folder, topFolders()[0]) && !isEncrypted(folder)
    ? [
      'upload',
      t('Upload your first files'),
      t('Choose them, or drop them here. They stay private until you share them.'),
    ]
    : ['upload', t('This folder is empty'), t('Choose files, or drop them here.')];
}

async function received(accountLoaded) {
  await accountLoaded;
  const declined = account.mounts.filter(isDeclined);
  const isAccepted = (share) => !declined.some(({ mount }) => mount.Target === keyOf(share));
  return {
    title: t('Shared with me'),
    items: [
      ...await sharedItems(account.received.filter(isAccepted)),
      ...declined.map((item) => ({ ...item, key: item.mount.Target })),
    ],
    column: SHARED_BY,
    empty: [
      'people',
      t('Nothing is shared with you yet'),
      t('Files and folders appear here when others share them with you.'),
    ],
  };
}

async function shared(accountLoaded) {
  await accountLoaded;
  const stopped = account.shares.filter(({ MayTakeOver }) => MayTakeOver);
  return {
    title: t('Shared by me'),
    items: await sharedItems(account.shares),
    column: SHARED_WITH,
    about: stopped.length > 0
      && [
        t('{count, plural, one {# link} other {# links}} stopped working.', { count: stopped.length }),
        ' ',
        takeOverButton(stopped, t('stopped links'), () => location.reload()),
      ],
    empty: ['link', t('You have not shared anything yet'), t('Choose “Share” in the menu of a file or folder.')],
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
