// Searches and exports the log of changes: who did what with which file, and when.

import { displayName, isShareChange, placeOf, recipientIn } from '../../../shared/display-names.js';
import { ipAddress } from '../../../shared/format.js';
import { actorName } from '../../../shared/rewind/actor.js';
import { sourceOf, undoSinceButton } from '../../../shared/rewind/offers.js';
import { el, intro } from '../../dom.js';
import { loggedAt } from '../../format.js';
import { logCard } from './log-card.js';

/** Turns the detail of a change of a share into "with Ada Lovelace" or "by a link". */
const sharedWith = (detail) =>
  ({ link: 'by a link', everybody: 'with everyone', bucket: 'as an S3 bucket' })[detail.split(' ')[0]]
    ?? `with ${displayName(recipientIn(detail))}`;

const ACTIONS = {
  '': 'Any',
  read: 'Read by an administrator',
  write: 'Saved',
  create: 'Folder created',
  move: 'Moved or renamed',
  copy: 'Copied',
  trash: 'Moved to the trash',
  restore: 'Restored',
  delete: 'Deleted',
  purge: 'Deleted from the trash',
  prune: 'Version deleted',
  rewind: 'Rewound',
  share: 'Shared',
  unshare: 'Share ended',
  touch: 'Date changed',
  annotate: 'Properties changed',
  tag: 'Tags changed',
  configure: 'Bucket configured',
};
export const actionOf = (row) => (row.IsUndo ? 'Changes undone' : ACTIONS[row.Action] ?? row.Action);

/** The detail of a change through a link is the name that its sender gave. */
export function actorOf({ Actor, Detail }) {
  if (Actor.startsWith('link ')) {
    return Detail ? `“${Detail}”, with a link` : 'Someone with a link';
  }
  return displayName(Actor);
}

function detailOf(row) {
  if (row.OldPath !== null) {
    return `from ${row.OldPath}`;
  }
  return isShareChange(row) ? sharedWith(row.Detail) : !row.Actor.startsWith('link ') && row.Detail;
}

const COLUMNS = [
  { title: 'When', kind: 'nowrap', cell: (row) => loggedAt(row.At) },
  {
    title: 'Who',
    cell: (row) => [
      actorOf(row),
      el('p', { class: 'hint' }, [sourceOf(row), ipAddress(row.Client)].filter(Boolean).join(' · ')),
    ],
  },
  {
    title: 'Action',
    cell: (row) => [actionOf(row), row.Undone && el('p', { class: 'hint' }, `of ${actorName(row.Undone)}`)],
  },
  {
    title: 'File or folder',
    kind: 'words',
    cell: (row) => [
      placeOf(row),
      el('p', { class: 'hint' }, detailOf(row)),
    ],
  },
  {
    title: 'Undo',
    spoken: true,
    kind: 'actions',
    cell: (row) => undoSinceButton(row, `${actorOf(row)}, ${row.Path}`),
  },
];

export const files = {
  title: 'Changes of files',
  async show(view, { attempt }) {
    const action = el('label', { class: 'labelled' }, 'Action',
      el('select', { name: 'action' }, Object.entries(ACTIONS).map(([value, text]) => el('option', { value }, text))));
    view.replaceChildren(intro('Who changed which file, and what administrators read of other people’s files.'),
      await logCard({ route: 'changes', caption: 'Changes', columns: COLUMNS, fields: [action] }, attempt));
  },
};
