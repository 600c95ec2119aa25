// Searches and exports the log of reads. The address can name one file, device or link: #activity/reads/file=412

import { readerName } from '../../../shared/devices.js';
import { displayName, placeOf } from '../../../shared/display-names.js';
import { ipAddress } from '../../../shared/format.js';
import { iconButton } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { el, intro } from '../../dom.js';
import { loggedAt, plural } from '../../format.js';
import { logCard } from './log-card.js';

const ONLY = {
  file: 'Who read this file, under any of its names.',
  credential: 'What this device, key or browser read.',
  link: 'What was read through this link.',
};
const COLUMNS = [
  { title: 'When', kind: 'nowrap', cell: (row) => loggedAt(row.At) },
  {
    title: 'Who',
    cell: (row) => [
      row.LinkId ? el('a', { href: readsOf('link', row.LinkId) }, 'A link') : displayName(row.Actor),
      el('p', { class: 'hint' }, ipAddress(row.Client)),
    ],
  },
  {
    title: 'Device or key',
    has: (row) => row.CredentialId,
    cell: (row) => el('a', { href: readsOf('credential', row.CredentialId) }, readerName(row.Credential)),
  },
  {
    title: 'File',
    kind: 'words',
    cell: (row) => el('a', { href: readsOf('file', row.FileId) }, placeOf(row)),
  },
];

/** The address of the reads of one `file`, `credential` or `link`. */
export const readsOf = (kind, id) => `#activity/reads/${kind}=${id}`;

/** The button in a dialog that leads to the reads of a device, key or session. */
export const readsButton = (id, name) =>
  iconButton('eye', 'What it read', name, ({ currentTarget }) => {
    currentTarget.closest('dialog').close();
    location.hash = readsOf('credential', id);
  });

export const reads = {
  title: 'Reads',
  help: 'docs/administer/reads.html',
  async show(view, { attempt, place }) {
    const [kind, id] = place.split('=');
    const isOne = Object.hasOwn(ONLY, kind);
    const [{ ReadLogDays }, found] = await Promise.all([
      api.get('policy'),
      logCard({ route: 'reads', caption: 'Reads', columns: COLUMNS, fixed: isOne ? { [kind]: id } : {} }, attempt),
    ]);
    view.replaceChildren(
      intro([
        isOne ? ONLY[kind] : 'Who downloaded or previewed which file, once for each hour.',
        ' ',
        el('a', { href: '#settings/reads' },
          ReadLogDays > 0 ? `Kept for ${plural(ReadLogDays, 'day')}` : 'The log is off'),
        '.',
      ], isOne && el('a', { class: 'button quiet', href: '#activity/reads' }, 'Show all reads')),
      found,
    );
  },
};
