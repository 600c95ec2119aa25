// Says what a move does to shares, links and earlier versions.

import { el } from '../shared/dom.js';
import { t } from '../shared/language.js';
import { isBucket, nameOf, subjectOf } from '../shared/shares.js';
import { PUBLIC, account, contains, isReceived, mayShare } from './account.js';

const MOST_NAMED = 5; // shares, so that the buttons of the dialog stay in view

const warning = (text) => el('p', { class: 'name-warning' }, text);
const isValid = ({ EndsAt }) => !EndsAt || Date.parse(EndsAt) > Date.now();

/** Returns false unless the folder is public. */
export const publicWarning = ({ Space }) =>
  Space === PUBLIC && warning(t('Everyone can open the files in this folder.'));

/** Returns the elements to show before `items` move into `folder`. */
export function moveWarning(items, folder) {
  const leaving = items.filter((item) => item.Space !== folder.Space);
  const closing = account.shares.filter((share) => isBucket(share) && items.some((item) => contains(item, share)))
    .map((share) =>
      warning(t('The bucket “{name}” loses its S3 policy and ACLs, and is closed to others.', { name: nameOf(share) }))
    );
  if (leaving.length === 0) {
    return closing;
  }
  const isByCopy = [folder, ...leaving].some(({ Space }) => Space === PUBLIC);
  const moving = account.shares.filter((share) =>
    leaving.some((item) => contains(item, share)) && isValid(share)
    && !isBucket(share)
  );
  const ownName = account.spaces.find(({ Name }) => Name === account.name).DisplayName;
  const isCertain = (share) => isByCopy || share.CreatedBy === ownName; // the rights of others are unknown here
  const keepsOwn = !isByCopy && (mayShare(folder) || account.isAdministrator);
  return [
    ...closing,
    isByCopy
      ? warning(t('Links, shares and earlier versions do not move here. They go to the trash with the original.'))
      : el('p', { class: 'soft' }, t('Earlier versions move here too.')),
    !isByCopy && leaving.some(isReceived)
    && warning(t('Any links and shares end, unless their owner may share here.')),
    ...shareList(t('These links and shares end:'), keepsOwn ? [] : moving.filter(isCertain)),
    ...shareList(t('These end unless their owner may share here:'), moving.filter((share) => !isCertain(share))),
  ];
}

const shareList = (
  text,
  shares,
) => (shares.length === 0
  ? []
  : [
    warning(text),
    el('ul', { class: 'ending-shares' },
      shares.slice(0, MOST_NAMED).map((share) =>
        el('li', {}, t('{recipient}: “{name}”', { recipient: subjectOf(share), name: nameOf(share) }))
      ), shares.length > MOST_NAMED && el('li', {}, t('and {count} more', { count: shares.length - MOST_NAMED }))),
  ]);
