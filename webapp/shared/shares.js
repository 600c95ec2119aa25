// Formats the shares that the API lists as texts and rows.

import { displayName } from './display-names.js';
import { el } from './dom.js';
import { confirmAction, copyButton, iconButton } from './forms.js';
import { drive, encodePath, send } from './http.js';
import { fileTile, folderTile } from './icons.js';
import { exactTime, until } from './format.js';
import { t } from './language.js';
import { allEntries } from './paging.js';

/** What each right allows, in the order in which people read them. */
const RIGHTS = {
  see: t('can see'),
  read: t('can download'),
  add: t('can add'),
  change: t('can change'),
  delete: t('can delete'),
};
const USUAL_RIGHTS = {
  add: t('can only add files'),
  'see read': t('can see and download'),
  'see read add': t('can see, download and add'),
  'see read change': t('can see, download and change'),
  'see read delete': t('can see, download and delete'),
  'see read add change': t('can see, download, add and change'),
  'see read change delete': t('can see, download, change and delete'),
  'see read add change delete': t('can see, download, add, change and delete'),
};
const AUDIENCES = new Map([['everybody', t('Anyone')], ['all accounts', t('All accounts')], [null, t('S3 clients')]]);
/** The badge and the explanation of each state in which a share gives no access. */
const PROBLEMS = {
  stopped: [t('Stopped'), (share) => t('{name} may no longer share this', { name: creatorOf(share) })],
  forbidden: [
    t('Stopped'),
    (share) => t('administrators do not allow links of {name}', { name: creatorOf(share) }),
  ],
  ended: [t('Ended'), ({ EndsAt }) => t('ended on {time}', { time: exactTime(EndsAt) })],
  'used-up': [
    t('Ended'),
    ({ MaxDownloads }) =>
      t('has reached its limit of {count, plural, one {# download} other {# downloads}}', { count: MaxDownloads }),
  ],
  'in-trash': [t('Not working'), () => t('in the trash')],
  disabled: [
    t('Not working'),
    ({ WithDisplayName }) => t('the account of {name} is disabled', { name: WithDisplayName }),
  ],
};

export const isFolder = ({ Path }) => Path === '' || Path.endsWith('/');

export const nameOf = ({ Space, Path }) => Path.replace(/\/$/, '').split('/').at(-1) || displayName(Space);

export const tileOf = (share) => (isFolder(share) ? folderTile() : fileTile(share.Path));

export const urlOf = ({ Space, Path }) => drive(`files/${encodePath(`${Space}/${Path}`)}`);

/** Whether the share stands for the S3 policy and ACLs of a bucket. */
export const isBucket = ({ Kind }) => Kind === 'bucket';

export const subjectOf = (share) => (isBucket(share)
  ? AUDIENCES.get(share.With) ?? share.WithDisplayName
  : { link: t('Anyone with the link'), everybody: t('Everyone') }[share.Kind] ?? share.WithDisplayName ?? share.With);

export const isActive = ({ State }) => State === 'active';

/** Marks a share that does not work, or a link that does not meet the rules; false for all others. */
export function badgeOf(share) {
  return isActive(share)
    ? share.BreaksRules && el('span', { class: 'badge warn' }, t('Breaks the rules'))
    : el('span', { class: 'badge' }, PROBLEMS[share.State][0]);
}

/** Describes a share, for example "can see and download · until 12 Jan · with password". */
export function termsOf(share) {
  if (!isActive(share)) {
    return PROBLEMS[share.State][1](share);
  }
  const rights = Object.keys(RIGHTS).filter((right) => share.Rights.includes(right));
  const allowed = USUAL_RIGHTS[rights.join(' ')] ?? rights.map((right) => RIGHTS[right]).join(' · ');
  if (isBucket(share)) {
    return share.With === null
      ? t('no access at present')
      : [allowed, t('as far as the bucket’s S3 rules allow')].join(' · ');
  }
  return [
    share.Rights.includes('see') ? allowed : USUAL_RIGHTS.add,
    until(share.EndsAt),
    share.HasPassword && t('with password'),
    share.MaxDownloads
    && t('{used} of {count, plural, one {# download} other {# downloads}} used', {
      used: share.Downloads,
      count: share.MaxDownloads,
    }),
    share.HidesDownload && t('download button hidden'),
    share.IsInTrash && t('in the trash'),
  ].filter(Boolean).join(' · ');
}

/** The note of a share or link; false if it has none. */
export const noteOf = ({ Note }) => Boolean(Note) && el('span', { class: 'share-note' }, Note);

/** Says what a share gives while it works, for example "Anyone with the link · can see and download". */
export const grantOf = (share) => `${subjectOf(share)} · ${termsOf({ ...share, State: 'active' })}`;

/** The label of the button that ends a share, its question, and what it does. */
function endingOf(share, name) {
  if (share.Kind === 'link') {
    return [
      t('Delete link'),
      t('Delete link?'),
      t('This link to “{name}” stops working. You cannot undo this.', { name }),
    ];
  }
  if (isBucket(share)) {
    return [
      t('Close bucket'),
      t('Close bucket?'),
      t('“{name}” loses its S3 policy and all its ACLs. You cannot undo this.', { name }),
    ];
  }
  return [
    t('Stop sharing'),
    t('Stop sharing?'),
    share.With
      ? t('“{name}” will no longer be shared with {recipient}.', { name, recipient: subjectOf(share) })
      : t('“{name}” will no longer be shared with everyone.', { name }),
  ];
}

/** The buttons of a share's row. */
export function actionsOf(share, onDeleted) {
  const name = nameOf(share);
  const [label, question, effect] = endingOf(share, name);
  const text = [effect, t('No file is deleted.')].join(' ');
  const remove = () => send('DELETE', drive(`shares/${share.Id}`)).then(onDeleted);
  return [
    share.Url && isActive(share)
    && copyButton(t('Copy link'), share.Url, '', name),
    iconButton('delete', label, name, () => confirmAction(question, text, label, remove)),
  ];
}

/** The shares of all pages of a route, the newest first. */
export async function allShares(route) {
  const shares = await allEntries(route);
  return shares.sort((one, other) => new Date(other.CreatedAt).getTime() - new Date(one.CreatedAt).getTime());
}

/** The name of the person who made a share. */
export const creatorOf = ({ CreatedBy, CreatorKind }) =>
  ({ token: t('An administrator'), deleted: t('A former colleague') })[CreatorKind] ?? CreatedBy;
