// Formats the shares that the API lists as texts and rows.

import { copyWithFeedback } from './copy.js';
import { displayName } from './display-names.js';
import { el } from './dom.js';
import { confirmAction, button, iconButton } from './forms.js';
import { drive, encodePath, send } from './http.js';
import { fileTile, folderTile } from './icons.js';
import { exactTime, plural, until } from './format.js';
import { allEntries } from './paging.js';

const VERBS = { see: 'see', read: 'download', add: 'add', change: 'change', delete: 'delete' };
const AUDIENCES = new Map([['everybody', 'Anyone'], ['all accounts', 'All accounts'], [null, 'S3 clients']]);
/** The badge and the explanation of each state in which a share gives no access. */
const PROBLEMS = {
  stopped: ['Stopped', ({ CreatedBy }) => `${CreatedBy} may no longer share this`],
  forbidden: ['Stopped', ({ CreatedBy }) => `administrators do not allow links of ${CreatedBy}`],
  ended: ['Ended', ({ EndsAt }) => `ended on ${exactTime(EndsAt)}`],
  'used-up': ['Ended', ({ MaxDownloads }) => `has reached its limit of ${plural(MaxDownloads, 'download')}`],
  'in-trash': ['Not working', () => 'in the trash'],
  disabled: ['Not working', ({ WithDisplayName }) => `the account of ${WithDisplayName} is disabled`],
};
const list = new Intl.ListFormat('en-GB');

export const isFolder = ({ Path }) => Path === '' || Path.endsWith('/');

export const nameOf = ({ Space, Path }) => Path.replace(/\/$/, '').split('/').at(-1) || displayName(Space);

export const tileOf = (share) => (isFolder(share) ? folderTile() : fileTile(share.Path));

export const urlOf = ({ Space, Path }) => drive(`files/${encodePath(`${Space}/${Path}`)}`);

/** Whether the share stands for the S3 policy and ACLs of a bucket. */
export const isBucket = ({ Kind }) => Kind === 'bucket';

export const subjectOf = (share) => (isBucket(share)
  ? AUDIENCES.get(share.With) ?? share.WithDisplayName
  : { link: 'Anyone with the link', everybody: 'Everyone' }[share.Kind] ?? share.WithDisplayName ?? share.With);

export const isActive = ({ State }) => State === 'active';

/** Marks a share that does not work, or a link that does not meet the rules; false for all others. */
export function badgeOf(share) {
  return isActive(share)
    ? share.BreaksRules && el('span', { class: 'badge warn' }, 'Breaks the rules')
    : el('span', { class: 'badge' }, PROBLEMS[share.State][0]);
}

/** Describes a share, for example "can see and download · until 12 Jan · with password". */
export function termsOf(share) {
  if (!isActive(share)) {
    return PROBLEMS[share.State][1](share);
  }
  const verbs = Object.keys(VERBS).filter((right) => share.Rights.includes(right)).map((right) => VERBS[right]);
  if (isBucket(share)) {
    return share.With === null
      ? 'have no access at present'
      : `can ${list.format(verbs)} files, as far as the bucket’s S3 rules allow`;
  }
  return [
    share.Rights.includes('see') ? `can ${list.format(verbs)}` : 'can only add files',
    until(share.EndsAt),
    share.HasPassword && 'with password',
    share.MaxDownloads && `${share.Downloads} of ${plural(share.MaxDownloads, 'download')} used`,
    share.HidesDownload && 'download button hidden',
    share.IsInTrash && 'in the trash',
  ].filter(Boolean).join(' · ');
}

/** The note of a share or link; false if it has none. */
export const noteOf = ({ Note }) => Boolean(Note) && el('span', { class: 'share-note' }, Note);

/** Says what a share gives while it works, for example "Anyone with the link can see and download". */
export const grantOf = (share) => `${subjectOf(share)} ${termsOf({ ...share, State: 'active' })}`;

/** The buttons of a share's row. */
export function actionsOf(share, onDeleted) {
  const name = nameOf(share);
  const [label, text] = {
    link: ['Delete link', `This link to “${name}” stops working. You cannot undo this.`],
    bucket: ['Close bucket', `“${name}” loses its S3 policy and all its ACLs. You cannot undo this.`],
  }[share.Kind]
    ?? ['Stop sharing', `“${name}” will no longer be shared with ${share.With ? subjectOf(share) : 'everyone'}.`];
  const remove = () => send('DELETE', drive(`shares/${share.Id}`)).then(onDeleted);
  return [
    share.Url && isActive(share)
    && button('Copy link', ({ currentTarget }) => copyWithFeedback(currentTarget, share.Url), '', name),
    iconButton('delete', label, name, () => confirmAction(`${label}?`, `${text} No file is deleted.`, label, remove)),
  ];
}

/** The shares of all pages of a route, the newest first. */
export async function allShares(route) {
  const shares = await allEntries(route);
  return shares.sort((one, other) => new Date(other.CreatedAt).getTime() - new Date(one.CreatedAt).getTime());
}
