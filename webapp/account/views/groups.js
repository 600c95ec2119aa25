// The groups of the account.

import { el } from '../../shared/dom.js';
import { bytes } from '../../shared/format.js';
import { button } from '../../shared/forms.js';
import { drive, send } from '../../shared/http.js';
import { iconTile } from '../../shared/icons.js';
import { t } from '../../shared/language.js';
import { openMembers } from '../../shared/members.js';
import { empty, head, row } from '../../shared/parts.js';
import { ROLES } from '../../shared/roles.js';

/** @type {import('../main.js').View} */
export const groups = {
  title: t('Groups'),
  icon: 'people',
  async build({ reload }) {
    const all = (await send('GET', drive('account'))).Spaces.filter((space) => space.IsGroup);
    return [
      head(t('Groups'), t('A group has files of its own. They stay when a member leaves.')),
      all.length === 0
        ? empty('people', t('You are in no group'),
          t('An administrator creates groups, and their managers add members.'))
        : el('ul', { class: 'rows' }, all.map((group) =>
          row({
            tile: iconTile('people'),
            name: group.DisplayName,
            href: `../drive/#files/${group.Name}/`,
            about: `${ROLES[group.Role][0]} · ${bytes(group.Used)}`,
          }, button(t('Members'), () => openMembers(group).then(reload), '', group.DisplayName))
        )),
    ];
  },
};
