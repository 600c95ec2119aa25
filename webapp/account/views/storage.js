// How full the spaces of the account are.

import { el } from '../../page/dom.js';
import { drive, send } from '../../page/http.js';
import { head } from '../../page/parts.js';
import { usage } from '../../page/usage.js';

export const storage = {
  title: 'Storage',
  icon: 'folder',
  async build() {
    const { Spaces: spaces } = await send('GET', drive('account'));
    return [head('Storage', 'Earlier versions and files in the trash also use storage.'),
      el('div', { class: 'stack' }, spaces.map(card))];
  },
};

function card(space) {
  return el('section', { class: 'card space' },
    el('div', {}, el('h2', {}, titleOf(space)), space.IsGroup && el('span', { class: 'badge' }, 'Group'),
      el('a', { class: 'button', href: `../drive/#files/${space.Name}/`,
        'aria-label': `Open: ${titleOf(space)}` }, 'Open')),
    usage(space));
}

const titleOf = (space) => (space.IsGroup ? space.Name : 'My files');
