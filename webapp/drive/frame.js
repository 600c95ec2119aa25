// What surrounds the list: the places in the sidebar, the heading, and the texts for empty views.

import { isFolder } from '../shared/shares.js';
import { driveName } from '../shared/brand.js';
import { el, replaceIfChanged } from '../shared/dom.js';
import { bytes, dayAndTime } from '../shared/format.js';
import { button } from '../shared/forms.js';
import { placeLink } from '../shared/frame.js';
import { icon } from '../shared/icons.js';
import { t } from '../shared/language.js';
import { empty } from '../shared/parts.js';
import { account, foldersAbove, isManager, isOwn, isReceived, may, mayRewind, mayShare, titleOf,
  topFolders } from './account.js';
import { openActivity } from './activity.js';
import { folderHash } from './address.js';
import { nearestFolder } from './api.js';
import { createFolder, emptyTrash, restore, share } from './changes.js';
import { isEncrypted, isReadable } from './crypto/keyring.js';
import { createTextFile } from './editor/actions.js';
import { encrypt, openKeys } from './locked.js';
import { openMenu } from '../shared/menu.js';
import { showMembers } from './restrict.js';
import { openRewind } from './rewind/dialog.js';
import { countOf, grouped } from './trash-groups.js';

const byId = (id) => document.getElementById(id);
const fill = (id, ...children) => replaceIfChanged(byId(id), ...children);

/** `currentView` returns the view on the page; buttons call it when they are pressed. */
export function showFrame(currentView, uploads) {
  const view = currentView();
  document.title = `${view.title} · ${driveName}`;
  fill('places', places(view));
  fill('used', used(view));
  fill('head', el('div', {}, crumbs(view), view.about && el('p', { class: 'soft' }, view.about)),
    el('div', { class: 'actions' }, view.retry, view.folder && folderButtons(currentView, uploads),
      view.isTrash && isReadable(view.space) && mayRewind({ Space: view.space })
        && terse(t('Rewind'), 'rewind', () => openRewind({ Space: currentView().space, Path: '' })),
      view.past
        && button(t('Rewind to this time'), () => openRewind(currentView().past, currentView().past.at), 'primary'),
      view.group && view.items.length > 0
        && button(t('Restore all'), () => restore(grouped(currentView().items)), 'primary'),
      view.offersEmptying && button(t('Empty trash'), () => emptyTrash(currentView().space), 'danger')));
  fill('tabs', view.past && pastNotice(currentView));
  fill('placeholder', lacksFiles(view) && placeholder(currentView, uploads));
  byId('total').textContent = view.isTrash ? trashTotal(view) : total(view.items);
  allowSearch(!isEncrypted({ Space: (view.folder ?? view.past)?.Space ?? view.lockedSpace ?? view.space }));
}

/** Groups and shares are not a person's own files, so they do not hide the first steps in "My files". */
const lacksFiles = ({ folder, items }) =>
  items.every((item) => item.mount && folder?.Space === account.name && folder.Path === '' && !isEncrypted(folder));

/** In an encrypted space, a search would find nothing, and would send the server a name that it should not know. */
function allowSearch(isAllowed) {
  Object.assign(byId('search'), {
    disabled: !isAllowed,
    placeholder: isAllowed ? t('Search') : t('Search is off'),
  });
}

function places({ lockedSpace, past, folder = past ?? (lockedSpace && { Space: lockedSpace }), hash, isTrash }) {
  const top = folder && (isReceived(folder) ? '#received' : folderHash({ Space: folder.Space, Path: '' }));
  const current = isTrash ? '#trash' : top ?? hash;
  const link = (href, picture, text) => placeLink(href, picture, text, href === current);
  const [own, ...groups] = topFolders();
  const publicFiles = !account.isDrivePrivate && groups.pop();
  return [
    link(folderHash(own), isEncrypted(own) ? 'lock' : 'folder', titleOf(own)),
    link('#recent', 'clock', t('Recent')),
    link('#favourites', 'star', t('Favourites')),
    link('#received', 'people', t('Shared with me')),
    link('#shared', 'link', t('Shared by me')),
    publicFiles && link(folderHash(publicFiles), 'globe', titleOf(publicFiles)),
    link('#trash', 'delete', t('Trash')),
    groups.length > 0 && el('p', {}, t('Groups')),
    ...groups.map((group) => link(folderHash(group), isEncrypted(group) ? 'lock' : 'people', titleOf(group))),
  ];
}

function pastNotice(currentView) {
  return el('div', { class: 'rewind-notice' }, icon('clock'),
    el('div', {}, el('b', {}, t('You are looking back to {time}.', { time: dayAndTime(currentView().past.at) }))),
    button(t('Other time'), () => openRewind(currentView().past)),
    button(t('Back to now'), async () => location.assign(folderHash(await nearestFolder(currentView().past)))));
}

function used({ folder }) {
  const space = account.spaces.find(({ Name }) => Name === (folder && isOwn(folder) ? folder.Space : account.name));
  if (!space) {
    return t('Storage');
  }
  const hasQuota = space.Quota !== null;
  return [
    hasQuota && el('progress', { max: space.Quota, value: space.Used, 'aria-hidden': 'true' }),
    [
      space.IsGroup && (space.DisplayName || space.Name),
      hasQuota
        ? t('{used} of {quota} used', { used: bytes(space.Used), quota: bytes(space.Quota) })
        : t('{used} used', { used: bytes(space.Used) }),
    ].filter(Boolean).join(' · '),
    space.HistoryCutAt && el('span', { class: 'badge warn' }, t('Versions removed')),
  ];
}

function crumbs({ past, folder = past, title, isTrash, isWhole }) {
  const crumb = (href, text) => el('span', {}, el('a', { href }, text), icon('right'));
  return el('nav', { class: 'crumbs', 'aria-label': t('Folders') }, isTrash && !isWhole && crumb('#trash', t('Trash')),
    folder && isReceived(folder) && crumb('#received', t('Shared with me')),
    folder && foldersAbove(folder).map((above) => crumb(folderHash({ ...above, at: folder.at }), titleOf(above))),
    el('h1', {}, title));
}

/** A button that shows only its icon on a narrow screen. */
const terse = (label, picture, click) =>
  el('button', { type: 'button', class: 'button terse', 'aria-label': label, title: label, click }, icon(picture),
    el('span', {}, label));

function folderButtons(currentView, uploads) {
  const { folder } = currentView();
  const forFolder = (label, picture, act) => terse(label, picture, () => act(currentView().folder));
  const chooseUpload = ({ currentTarget }) => openMenu(currentTarget, t('Upload'), [[
    { label: t('Files'), icon: 'file', run: () => uploads.chooseFiles() },
    { label: t('A folder'), icon: 'folder', run: () => uploads.chooseFolder() },
  ]]);
  return [
    mayShare(folder) && folder.Path !== '' && forFolder(t('Share folder'), 'link', share),
    folder.Path === '' && isOwn(folder) && folder.Space !== account.name
    && forFolder(t('Members'), 'people', ({ Space }) => showMembers(Space)),
    isEncrypted(folder)
    && forFolder(t('Encryption'), 'key',
      (current) =>
        openKeys(current,
          isManager(current) && current.Path === '' && currentView().items.every((item) => item.mount))),
    may('see', folder) && forFolder(t('Activity'), 'clock', openActivity),
    mayRewind(folder) && forFolder(t('Rewind'), 'rewind', openRewind),
    may('add', folder) && may('see', folder) && newButton(currentView),
    may('add', folder)
    && el('button', {
      type: 'button',
      class: lacksFiles(currentView()) ? 'button' : 'button primary',
      'aria-haspopup': 'menu',
      click: chooseUpload,
    }, icon('upload'), t('Upload')),
  ];
}

function newButton(currentView) {
  const opener = terse(t('New'), 'plus', () => {
    const { folder } = currentView();
    openMenu(opener, t('New'), [
      [
        { label: t('New folder'), icon: 'folder', run: () => createFolder(folder) },
        may('read', folder) && may('change', folder)
        && { label: t('New text file'), icon: 'edit', run: () => createTextFile(folder) },
      ].filter(Boolean),
    ]);
  });
  opener.ariaHasPopup = 'menu';
  return opener;
}

function placeholder(currentView, uploads) {
  const view = currentView();
  const [picture, title, text] = view.empty;
  const card = empty(picture, title, text);
  const takesUploads = Boolean(view.folder && may('add', view.folder));
  card.classList.toggle('takes-uploads', takesUploads);
  card.append(el('div', { class: 'actions' }, view.nextStep, takesUploads && [
    button(t('Choose files'), () => uploads.chooseFiles(), 'primary'),
    button(t('Choose a folder'), () => uploads.chooseFolder()),
  ]));
  if (view.folder && mayRewind(view.folder) && hasHistory(view.folder)) {
    card.append(
      el('button', { type: 'button', class: 'button quiet', click: () => openRewind(currentView().folder) },
        icon('rewind'), t('Files missing? Rewind this folder')),
    );
  }
  if (view.folder?.Path === '' && isManager(view.folder) && !isEncrypted(view.folder)) {
    card.append(
      el('button', {
        type: 'button',
        class: 'button quiet',
        'data-space': view.folder.Space,
        click: () => encrypt(view.folder),
      }, icon('lock'), view.folder.Space === account.name ? t('Encrypt my files') : t('Encrypt this group')),
    );
  }
  return card;
}

/** Whether the folder may have had files. The top folder of a new space has had none. */
const hasHistory = ({ Space, Path }) => Path !== '' || account.spaces.find(({ Name }) => Name === Space).Trash > 0;

const trashTotal = (
  { items },
) => (items.length > 0 ? t('{count, plural, one {# item} other {# items}}', { count: countOf(items) }) : '');

function total(items) {
  const folders = items.filter(isFolder).length;
  const files = items.length - folders;
  const size = items.reduce((sum, item) => sum + (item.Size ?? 0), 0);
  return [
    folders && t('{count, plural, one {# folder} other {# folders}}', { count: folders }),
    files && t('{count, plural, one {# file} other {# files}}', { count: files }),
    size && bytes(size),
  ].filter(Boolean)
    .join(' · ');
}
