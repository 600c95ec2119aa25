// The panel beside the list: who can open a file or folder, its versions and its checksums.

import { displayName } from '../shared/display-names.js';
import { typeName } from '../shared/preview/kinds.js';
import { badgeOf, isActive, isFolder, noteOf, subjectOf, termsOf } from '../shared/shares.js';
import { el } from '../shared/dom.js';
import { lockText } from '../shared/file-lock.js';
import { bytes, dayAndTime, exactTime, sentence } from '../shared/format.js';
import { button, copyButton, iconButton } from '../shared/forms.js';
import { faceTile, icon, iconTile } from '../shared/icons.js';
import { t } from '../shared/language.js';
import { PUBLIC, account, contains, isOwn, isSame, locationOf, may, mayPurge, mayShare, quoted } from './account.js';
import { fileUrl, info, thumbnailUrl, versions } from './api.js';
import { deleteVersion, restoreVersion, share } from './changes.js';
import { isEncrypted } from './crypto/keyring.js';
import { saveDecrypted } from './encrypted.js';
import { protectionOf } from './object-lock.js';

const PICTURE_SIZE = 640; // px
const KILOBYTE = 1_000;
const SHARES_SHOWN = 3;
const VERSIONS_SHOWN = 6;
const DIGESTS = { Sha1: 'SHA-1', Sha256: 'SHA-256', Sha512: 'SHA-512' };
const panel = document.getElementById('panel');
let shown = null;
let opener = null;

const timeOf = (text) => text && exactTime(text);
const sizeOf = (
  item,
) => (isFolder(item) || item.Size < KILOBYTE
  ? bytes(item.Size)
  : t('{size} ({count, plural, one {# byte} other {# bytes}})', { size: bytes(item.Size), count: item.Size }));
const line = (tile, text, note, ...buttons) =>
  el('li', {}, tile, el('span', {}, text, el('small', {}, note)), buttons);

/** A list of the first `count` lines; the others appear on request. */
const foldedList = (lines, count) => [
  el('ul', {}, lines.slice(0, count)),
  lines.length > count
  && el('details', {}, el('summary', {}, t('{count} more', { count: lines.length - count })),
    el('ul', {}, lines.slice(count))),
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
    (failure) => [el('p', { class: 'notice' }, sentence(failure.message)), button(t('Try again'), () => draw(item))],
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
        && el('p', { class: 'notice' }, sentence(lockText(item.Lock)), ' ',
          t('The lock lasts until {time}, unless it is renewed.', { time: dayAndTime(item.Lock.Expires) })),
      access(item), sections));
}

const heading = (item) =>
  el('div', { class: 'heading' }, el('h2', {}, item.Name),
    iconButton('remove', t('Close'), t('details'), closeDetails));

function access(item) {
  const shares = (isOwn(item) ? account.shares : account.received).filter((one) => contains(one, item));
  const shareLine = (one) =>
    line(one.Kind === 'account' ? faceTile(subjectOf(one)) : iconTile(one.Kind === 'link' ? 'link' : 'globe'), [
      subjectOf(one),
      ' ',
      badgeOf(one),
    ], [
      termsOf(one) + (isSame(one, item) ? '' : ` · ${t('set on the folder {name}', { name: quoted(one) })}`),
      noteOf(one),
    ], one.Url && isActive(one) && isSame(one, item) && copyButton(t('Copy link'), one.Url, '', item.Name));
  return [
    el('div', { class: 'heading' }, el('h3', {}, t('Who has access')),
      mayShare(item) && button(t('Share'), () => share(item))),
    ...foldedList([
      line(item.Space === PUBLIC ? iconTile('globe') : faceTile(displayName(item.Space)),
        ownerOf(item, shares.some(isActive))),
      ...shares.map(shareLine),
    ], 1 + SHARES_SHOWN),
  ];
}

function ownerOf(item, isShared) {
  if (item.Space === account.name) {
    return isShared ? t('You') : t('Only you');
  }
  if (item.Space === PUBLIC) {
    return t('Everyone');
  }
  const name = displayName(item.Space);
  return isOwn(item) ? t('The members of {name}', { name }) : t('The owner, {name}', { name });
}

function versionList(file, all) {
  const buttons = (version, isProtected) => [
    isEncrypted(file)
      ? iconButton('download', t('Download'), t('version {version}', { version }), () => saveDecrypted(file, version))
      : el('a', {
        class: 'button only',
        href: fileUrl(file, { version, download: true }),
        download: true,
        title: t('Download'),
        'aria-label': t('Download: version {version}', { version }),
      }, icon('download')),
    isOwn(file) && mayPurge(file) && !isProtected
    && iconButton('delete', t('Delete'), t('version {version}', { version }), () => deleteVersion(file, version)),
    may('change', file)
    && iconButton('restore', t('Restore'), t('version {version}', { version }), () => restoreVersion(file, version)),
  ];
  return [
    el('h3', {}, t('Versions')),
    ...foldedList(all.sort((one, other) => other.Version - one.Version)
      .map((entry, index) =>
        line(entry.ModifiedBy ? faceTile(displayName(entry.ModifiedBy)) : iconTile('clock'), timeOf(entry.StoredAt),
          [
            displayName(entry.ModifiedBy),
            entry.SentBy && t('sent by “{name}”', { name: entry.SentBy }),
            bytes(entry.Size),
            index === 0 && t('current'),
            protectionOf(entry),
          ].filter(Boolean).join(' · '),
          ...index > 0 && may('read', file) ? buttons(entry.Version, protectionOf(entry)) : [])
      ), VERSIONS_SHOWN),
  ];
}

function about(item) {
  const facts = [
    [t('Type'), isFolder(item) ? t('Folder') : typeName(item)],
    [t('Size'), item.Size >= 0 && sizeOf(item)],
    [t('Contains'), item.Files >= 0 && t('{count, plural, one {# file} other {# files}}', { count: item.Files })],
    [t('Changed'), timeOf(item.ModifiedAt)],
    [t('Uploaded'), timeOf(item.StoredAt)],
    [t('Location'), locationOf(item)],
  ];
  return [
    el('h3', {}, t('About')),
    el('dl', {}, facts.filter(([, value]) => value)
      .flatMap(([name, value]) => [el('dt', {}, name), el('dd', {}, value)])),
  ];
}

function checksums(digests) {
  if (!digests.Sha256) { // S3 has uploaded the file in parts
    return [];
  }
  return [
    el('details', { class: 'checksums' }, el('summary', {}, t('Checksums')),
      el('ul', {}, Object.entries(DIGESTS).filter(([key]) => digests[key])
        .map(([key, name]) =>
          line(null, name, el('code', { title: digests[key] }, digests[key]),
            copyButton(t('Copy'), digests[key], '', name))
        ))),
  ];
}
