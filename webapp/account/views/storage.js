// How full the spaces of the account are, where their files are stored, and its unfinished uploads.

import { el } from '../../shared/dom.js';
import { bytes, date } from '../../shared/format.js';
import { button, confirmAction } from '../../shared/forms.js';
import { drive, send } from '../../shared/http.js';
import { iconTile } from '../../shared/icons.js';
import { head, row } from '../../shared/parts.js';
import { usage } from '../../shared/usage.js';
import { sharedStores, spaceStorage } from './storage/status.js';

const UPLOADS = drive('account/uploads');

export const storage = {
  title: 'Storage',
  icon: 'folder',
  async build({ session, reload }) {
    const [{ Spaces: spaces }, uploads, providers] = await Promise.all(
      [drive('account'), UPLOADS, drive('storage/providers')].map((url) => send('GET', url)));
    const [cards, shared] = await Promise.all([Promise.all(spaces.map((space) => card(space, providers))),
      session.IsAdministrator && sharedStores(providers)]);
    return [head('Storage', 'Earlier versions and files in the trash also use storage.'),
      el('div', { class: 'stack' }, cards), uploads.length > 0 && unfinished(uploads, reload), shared];
  },
};

async function card(space, providers) {
  return el('section', { class: 'card space' },
    el('div', {}, el('h2', {}, titleOf(space)), space.IsGroup && el('span', { class: 'badge' }, 'Group'),
      el('a', { class: 'button', href: `../drive/#files/${space.Name}/`,
        'aria-label': `Open: ${titleOf(space)}` }, 'Open')),
    usage(space), await spaceStorage(space.Name, titleOf(space), providers));
}

function unfinished(uploads, reload) {
  return el('section', { class: 'part' }, el('div', { class: 'head' },
    el('div', {}, el('h2', {}, 'Unfinished uploads'),
      el('p', {}, 'An S3 program started these uploads. Each is deleted after a day without progress.'))),
  el('ul', { class: 'rows' }, uploads.map((upload) => uploadRow(upload, reload))));
}

function uploadRow({ Id, Path, Size, CreatedAt }, reload) {
  const discard = () => confirmAction('Discard this upload?',
    `This frees ${bytes(Size)}. If a program is still sending ${Path}, it has to start again.`, 'Discard upload',
    () => send('DELETE', `${UPLOADS}/${Id}`).then(reload));
  return row({ tile: iconTile('upload'), name: Path, about: `${bytes(Size)} so far · started ${date(CreatedAt)}` },
    button('Discard', discard, '', Path));
}

const titleOf = (space) => (space.IsGroup ? space.Name : 'My files');
