// The last good backup, whether the schedule or the command made it.

import { el } from '../../dom.js';
import { ago } from '../../format.js';

export const backupLine = ({ LastGood }) =>
  LastGood
  && el('p', { class: 'soft backup', 'data-key': 'backup' },
    `Last good backup: ${ago(LastGood.Time)}, in ${LastGood.Location}. `,
    el('a', { href: '#backups' }, 'Restore points'));
