// Searches and exports the log of changes: who did what with which file, and when.

import { actorName } from '../../../shared/rewind/actor.js';
import { sourceOf, undoSinceButton } from '../../../shared/rewind/offers.js';
import { el, intro } from '../../dom.js';
import { loggedAt } from '../../format.js';
import { logCard } from './log-card.js';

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
const COLUMNS = [
  { title: 'When', kind: 'nowrap', cell: (row) => loggedAt(row.At) },
  {
    title: 'Who',
    cell: (row) => [
      row.Actor,
      el('p', { class: 'hint' }, [sourceOf(row), row.Client.replace(/\/32$/, '')].filter(Boolean).join(' · ')),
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
      `${row.Space ?? '(deleted space)'}/${row.Path}`,
      el('p', { class: 'hint' }, row.OldPath === null ? row.Detail : `from ${row.OldPath}`),
    ],
  },
  {
    title: 'Undo',
    spoken: true,
    kind: 'actions',
    cell: (row) => undoSinceButton(row, `${row.Actor}, ${row.Path}`),
  },
];

export const files = {
  title: 'Changes of files',
  async show(view, { attempt }) {
    const action = el('label', {}, 'Action',
      el('select', { name: 'action' }, Object.entries(ACTIONS).map(([value, text]) => el('option', { value }, text))));
    view.replaceChildren(intro('Who changed which file, and what administrators read of other people’s files.'),
      await logCard({ route: 'changes', caption: 'Changes', columns: COLUMNS, fields: [action] }, attempt));
  },
};
