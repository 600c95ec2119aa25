// Says what a move does to shares, links and earlier versions.

import { el } from '../shared/dom.js';
import { count } from '../shared/format.js';
import { isBucket, nameOf, subjectOf } from '../shared/shares.js';
import { PUBLIC, account, contains, isReceived, mayShare } from './account.js';

const MOST_NAMED = 5; // shares, so that the buttons of the dialog stay in view

const warning = (text) => el('p', { class: 'name-warning' }, text);
const isValid = ({ EndsAt }) => !EndsAt || Date.parse(EndsAt) > Date.now();

/** Returns false unless the folder is public. */
export const publicWarning = ({ Space }) => Space === PUBLIC && warning('Everyone can open the files in this folder.');

/** Returns the elements to show before `items` move into `folder`. */
export function moveWarning(items, folder) {
  const leaving = items.filter((item) => item.Space !== folder.Space);
  const closing = account.shares.filter((share) => isBucket(share) && items.some((item) => contains(item, share)))
    .map((share) => warning(`The bucket “${nameOf(share)}” loses its S3 policy and ACLs, and is closed to others.`));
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
      ? warning('Links, shares and earlier versions do not move here. They go to the trash with the original.')
      : el('p', { class: 'soft' }, 'Earlier versions move here too.'),
    !isByCopy && leaving.some(isReceived) && warning('Any links and shares end, unless their owner may share here.'),
    ...shareList('These links and shares end:', keepsOwn ? [] : moving.filter(isCertain)),
    ...shareList('These end unless their owner may share here:', moving.filter((share) => !isCertain(share))),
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
      shares.slice(0, MOST_NAMED).map((share) => el('li', {}, `${subjectOf(share)}: “${nameOf(share)}”`)),
      shares.length > MOST_NAMED && el('li', {}, `and ${count(shares.length - MOST_NAMED)} more`)),
  ]);
