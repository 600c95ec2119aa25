// Lists everybody who has access to a file or folder, and why.

import { el } from '../shared/dom.js';
import { compareNames } from '../shared/format.js';
import { drive, send } from '../shared/http.js';
import { faceTile, iconTile } from '../shared/icons.js';
import { t } from '../shared/language.js';
import { row } from '../shared/parts.js';
import { ROLES } from '../shared/roles.js';
import { allShares, badgeOf, isActive, noteOf, subjectOf, termsOf } from '../shared/shares.js';
import { account, contains, isSame, titleOf } from './account.js';

const MEMBERS_UNFOLDED = 6; // the members of a larger group appear on request

/** The name of a share's row. */
export function holderOf(share) {
  if (share.Kind === 'everybody') {
    return account.isDrivePrivate ? t('Everyone who is signed in') : t('Everyone, also without an account');
  }
  return share.Label ? t('Link “{name}”', { name: share.Label }) : subjectOf(share);
}

/** Returns the elements of the list for {Space, Path}. `buttonsOf` returns the buttons of a share's row. */
export async function accessList(target, buttonsOf) {
  const [shares, owners] = await Promise.all([allShares('shares'), ownersOf(target.Space)]);
  const present = shares.filter(({ IsInTrash }) => !IsInTrash);
  const own = present.filter((share) => isSame(share, target))
    .sort((one, other) => Number(isActive(other)) - Number(isActive(one)));
  const others = present.filter((share) => isActive(share) && !isSame(share, target));
  const above = others.filter((share) => contains(share, target)).sort((one, other) =>
    other.Path.length - one.Path.length
  );
  const inside = new Set(others.filter((share) => contains(target, share)).map(({ Path }) => Path)).size;
  const shareRow = (share) =>
    row({
      tile: tileOf(share),
      name: [holderOf(share), ' ', badgeOf(share)],
      about: [[termsOf(share), ...reasonsOf(share, target)].join(' · '), noteOf(share)],
    }, ...buttonsOf(share));
  return [
    el('h3', {}, t('Who has access')),
    el('ul', { class: 'rows shares' }, owners, [...own, ...above].map(shareRow)),
    el('p', { class: 'soft' },
      inside > 0 && t('{count, plural, one {# item in this folder has further shares.} '
        + 'other {# items in this folder have further shares.}}', { count: inside }), ' ',
      t('Administrators can open all files.')),
  ];
}

const reasonsOf = (share, target) =>
  [
    share.IsWithGroup && t('all members of this group'),
    share.Kind === 'address' && t('anyone at this network address'),
    !isSame(share, target) && t('through the folder “{name}”', { name: titleOf(share) }),
  ].filter(Boolean);

function tileOf({ Kind, IsWithGroup, WithDisplayName }) {
  if (Kind === 'account') {
    return IsWithGroup ? iconTile('people') : faceTile(WithDisplayName);
  }
  return iconTile(Kind === 'link' ? 'link' : 'globe');
}

/** The row of the person who owns the space, or of its group with the members, the highest role first. */
async function ownersOf(name) {
  const { IsGroup, DisplayName } = account.spaces.find(({ Name }) => Name === name);
  if (!IsGroup) {
    return row({ tile: faceTile(DisplayName), name: t('{name} (you)', { name: DisplayName }), about: t('Owner') });
  }
  const members = (await send('GET', drive(`groups/${encodeURIComponent(name)}/members`)))
    .filter(({ IsDisabled }) => !IsDisabled);
  const rank = ({ Role }) => Object.keys(ROLES).indexOf(Role);
  const lines = el('div', { class: 'group-members' },
    members.sort((one, other) => rank(other) - rank(one) || compareNames(one.DisplayName, other.DisplayName))
      .map((member) =>
        el('p', {}, faceTile(member.DisplayName), el('b', {}, member.DisplayName), ROLES[member.Role][0])
      ));
  return row({
    tile: iconTile('people'),
    name: DisplayName,
    about: el('details', { open: members.length <= MEMBERS_UNFOLDED },
      el('summary', {},
        t('This group owns it · {count, plural, one {# member} other {# members}}', { count: members.length })),
      lines),
  });
}
