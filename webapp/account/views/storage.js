// How full the spaces of the account are, and what is in them.

import { browse } from '../../link/browse.js';
import { el } from '../../page/dom.js';
import { drive, send } from '../../page/http.js';
import { head } from '../../page/parts.js';
import { usage } from '../../page/usage.js';
import { titleOf } from '../picker.js';
import { urlOf } from '../shares.js';

export const storage = {
  title: 'Storage',
  icon: 'folder',
  async build({ item, place }) {
    const { Spaces: spaces } = await send('GET', drive('account'));
    const space = spaces.find(({ Name }) => Name === item);
    if (space) {
      return browse({ url: urlOf({ Space: item, Path: '' }), name: titleOf(space),
        rights: ['see', 'read', 'add', 'change'], hash: hashOf(space) }, place);
    }
    return [head('Storage', 'Earlier versions and files in the trash also use storage.'),
      el('div', { class: 'stack' }, spaces.map(card))];
  },
};

function card(space) {
  return el('section', { class: 'card space' },
    el('div', {}, el('h2', {}, titleOf(space)), space.IsGroup && el('span', { class: 'badge' }, 'Group'),
      el('a', { class: 'button', href: hashOf(space), 'aria-label': `Open: ${titleOf(space)}` }, 'Open')),
    usage(space));
}

const hashOf = (space) => `#storage/${space.Name}/`;
