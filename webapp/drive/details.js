// The panel beside the list: who can open a file or folder, its versions and its checksums.

import { displayName } from '../shared/display-names.js';
import { typeName } from '../shared/preview/kinds.js';
import { badgeOf, isActive, isFolder, noteOf, subjectOf, termsOf } from '../shared/shares.js';
import { copyWithFeedback } from '../shared/copy.js';
import { el } from '../shared/dom.js';
import { lockText } from '../shared/file-lock.js';
import { bytes, dayAndTime, exactTime, plural, sentence } from '../shared/format.js';
import { button, iconButton } from '../shared/forms.js';
import { icon } from '../shared/icons.js';
import { PUBLIC, account, contains, isOwn, isSame, locationOf, may, mayPurge, mayShare, titleOf } from './account.js';
import { fileUrl, info, thumbnailUrl, versions } from './api.js';
import { deleteVersion, restoreVersion, share } from './changes.js';
import { isEncrypted } from './crypto/keyring.js';
import { saveDecrypted } from './encrypted.js';
import { lockTerms } from './object-lock.js';

const PICTURE_SIZE = 640; // px
const SHARES_SHOWN = 3;
const VERSIONS_SHOWN = 6;
const DIGESTS = { Sha1: 'SHA-1', Sha256: 'SHA-256', Sha512: 'SHA-512' };
const panel = document.getElementById('panel');
let shown = null;
let opener = null;

const timeOf = (text) => text && exactTime(text);
const sizeOf = (item) => (isFolder(item) ? bytes(item.Size) : plural(item.Size, 'byte'));
const line = (text, note, ...buttons) => el('li', {}, el('span', {}, text, el('small', {}, note)), buttons);
const copyButton = (label, subject, text) =>
  button(label, ({ currentTarget }) => copyWithFeedback(currentTarget, text), '', subject);
/** A list of the first `count` lines; the others appear on request. */
const foldedList = (lines, count) => [
  el('ul', {}, lines.slice(0, count)),
  lines.length > count
  && el('details', {}, el('summary', {}, `${lines.length - count} more`), el('ul', {}, lines.slice(count))),
];

export function openDetails(item) {
  opener = document.activeElement;
  panel.replaceChildren(heading(item));
  panel.hidden = false;
  panel.focus({ preventScroll: true });
  draw(item);
}

/**
 * Shows the new state of the panel's item, or closes the panel if that is not among `items`. With `onlyIfChanged`, an
 * item that is listed as before is not drawn again.
 */
export function updateDetails(items, onlyIfChanged) {
  const item = shown && items.find((one) => !one.DeletedAt && !one.at && isSame(one, shown));
  if (!item) {
    closeDetails();
  } else if (!onlyIfChanged || JSON.stringify(item) !== JSON.stringify(shown)) {
    draw(item);
  }
}

export function closeDetails() {
  if (panel.contains(document.activeElement)) {
    (opener.isConnected ? opener : document.getElementById('main')).focus({ preventScroll: true });
  }
  shown = null;
  panel.hidden = true;
}

async function draw(item) {
  shown = item;
  const hasChecksums = may('read', item) && !isEncrypted(item);
  const load = () => Promise.all([hasChecksums ? info(item).then(checksums) : [], versions(item)]);
  const sections = isFolder(item) ? about(item) : await load().then(
    ([digests, all]) => [...versionList(item, all), ...about(item), ...digests],
    (failure) => [el('p', { class: 'notice' }, sentence(failure.message)), button('Try again', () => draw(item))],
  );
  if (shown !== item) {
    return;
  }
  if (panel.contains(document.activeElement)) {
    panel.focus({ preventScroll: true });
  }
  const picture = may('read', item) && thumbnailUrl(item, PICTURE_SIZE);
  panel.replaceChildren(heading(item),
    el('div', {}, picture && el('img', { src: picture, alt: '', error: ({ target }) => target.remove() }),
      item.Lock
        && el('p', { class: 'notice' },
          `${lockText(item.Lock)}. The lock lasts until ${dayAndTime(item.Lock.Expires)}, unless it is renewed.`),
      access(item), sections));
}

const heading = (item) =>
  el('div', { class: 'heading' }, el('h2', {}, item.Name), iconButton('remove', 'Close', 'details', closeDetails));

function access(item) {
  const shares = (isOwn(item) ? account.shares : account.received).filter((one) => contains(one, item));
  const shareLine = (one) =>
    line([subjectOf(one), ' ', badgeOf(one)], [
      termsOf(one) + (isSame(one, item) ? '' : ` · set on the folder “${titleOf(one)}”`),
      noteOf(one),
    ], one.Url && isActive(one) && isSame(one, item) && copyButton('Copy link', item.Name, one.Url));
  return [
    el('div', { class: 'heading' }, el('h3', {}, 'Who has access'),
      mayShare(item) && button('Share', () => share(item))),
    ...foldedList([line(ownerOf(item, shares.some(isActive))), ...shares.map(shareLine)], 1 + SHARES_SHOWN),
  ];
}

function ownerOf(item, isShared) {
  if (item.Space === account.name) {
    return isShared ? 'You' : 'Only you';
  }
  if (item.Space === PUBLIC) {
    return 'Everyone';
  }
  return isOwn(item) ? `The members of ${displayName(item.Space)}` : `The owner, ${displayName(item.Space)}`;
}

function versionList(file, all) {
  const buttons = (version, isProtected) => [
    isEncrypted(file)
      ? iconButton('download', 'Download', `version ${version}`, () => saveDecrypted(file, version))
      : el('a', {
        class: 'button only',
        href: fileUrl(file, { version, download: true }),
        download: true,
        title: 'Download',
        'aria-label': `Download: version ${version}`,
      }, icon('download')),
    isOwn(file) && mayPurge(file) && !isProtected
    && iconButton('delete', 'Delete', `version ${version}`, () => deleteVersion(file, version)),
    may('change', file) && button('Restore', () => restoreVersion(file, version), '', `version ${version}`),
  ];
  return [
    el('h3', {}, 'Versions'),
    ...foldedList(all.sort((one, other) => other.Version - one.Version)
      .map((entry, index) =>
        line(timeOf(entry.StoredAt),
          [
            displayName(entry.ModifiedBy),
            entry.SentBy && `sent by “${entry.SentBy}”`,
            bytes(entry.Size),
            index === 0 && 'current',
            lockTerms(entry) && `protected ${lockTerms(entry)}`,
          ].filter(Boolean).join(' · '),
          ...index > 0 && may('read', file) ? buttons(entry.Version, lockTerms(entry)) : [])
      ), VERSIONS_SHOWN),
  ];
}

function about(item) {
  const facts = {
    Type: isFolder(item) ? 'Folder' : typeName(item),
    Size: item.Size >= 0 && sizeOf(item),
    Contains: item.Files >= 0 && plural(item.Files, 'file'),
    Changed: timeOf(item.ModifiedAt),
    Uploaded: timeOf(item.StoredAt),
    Location: locationOf(item),
  };
  return [
    el('h3', {}, 'About'),
    el('dl', {}, Object.entries(facts).filter(([, value]) => value)
      .flatMap(([name, value]) => [el('dt', {}, name), el('dd', {}, value)])),
  ];
}

function checksums(digests) {
  if (!digests.Sha256) { // S3 has uploaded the file in parts
    return [];
  }
  return [
    el('h3', {}, 'Checksums'),
    el('ul', {}, Object.entries(DIGESTS).filter(([key]) => digests[key])
      .map(([key, name]) =>
        line(name, el('code', { title: digests[key] }, digests[key]), copyButton('Copy', name, digests[key]))
      )),
  ];
}
