// How full the spaces of the account are, and its unfinished uploads.

import { el } from '../../page/dom.js';
import { bytes, date } from '../../page/format.js';
import { button, confirmAction } from '../../page/forms.js';
import { drive, send } from '../../page/http.js';
import { iconTile } from '../../page/icons.js';
import { head, row } from '../../page/parts.js';
import { usage } from '../../page/usage.js';

const UPLOADS = drive('account/uploads');

export const storage = {
  title: 'Storage',
  icon: 'folder',
  async build({ reload }) {
    const [{ Spaces: spaces }, uploads] = await Promise.all([send('GET', drive('account')), send('GET', UPLOADS)]);
    return [head('Storage', 'Earlier versions and files in the trash also use storage.'),
      el('div', { class: 'stack' }, spaces.map(card)), uploads.length > 0 && unfinished(uploads, reload)];
  },
};

function card(space) {
  return el('section', { class: 'card space' },
    el('div', {}, el('h2', {}, titleOf(space)), space.IsGroup && el('span', { class: 'badge' }, 'Group'),
      el('a', { class: 'button', href: `../drive/#files/${space.Name}/`,
        'aria-label': `Open: ${titleOf(space)}` }, 'Open')),
    usage(space));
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
