// Searches and exports the log of changes: who did what with which file, and when.

import * as api from '../../api.js';
import { valuesOf } from '../../../shared/forms.js';
import { actorName } from '../../../shared/rewind/actor.js';
import { sourceOf, undoSinceButton } from '../../../shared/rewind/offers.js';
import { card, el, intro, table } from '../../dom.js';
import { loggedAt } from '../../format.js';

const ROWS = 50;
const MOST_REQUESTS = 10; // for one click; an answer may have no row, and only say where the search goes on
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
    view.replaceChildren(intro('Who changed which file, and what administrators read of other people’s files.'),
      await changesCard(attempt));
  },
};

/** Returns the card with the form and its results, once the newest rows are in it. */
async function changesCard(attempt) {
  const field = (label, name, type) => el('label', {}, label, el('input', { name, type, autocapitalize: 'none' }));
  const download = el('a', { class: 'button quiet', download: true }, 'Export as CSV');
  const results = el('div');
  const form = el('form', { class: 'row log-filter', role: 'search', submit, input: updateLink },
    field('Space', 'space', 'text'), field('Who', 'actor', 'text'), field('Path contains', 'path', 'text'),
    el('label', {}, 'Action',
      el('select', { name: 'action' }, Object.entries(ACTIONS).map(([value, text]) => el('option', { value }, text)))),
    field('First day', 'from', 'date'), field('Last day', 'to', 'date'),
    el('div', { class: 'row end' }, download, el('button', {}, 'Search')));
  let latest = 0;

  function submit(event) {
    event.preventDefault();
    attempt(() => search(filterOf(form), []));
  }

  function updateLink() {
    download.href = `../api/admin/changes.csv?${new URLSearchParams(filterOf(form))}`;
  }

  async function search(filter, earlier, after = null) {
    const number = ++latest;
    const { rows, next } = await findRows(filter, after);
    const all = [...earlier, ...rows];
    if (number === latest) {
      results.replaceChildren(table('Changes', COLUMNS, all, next ? 'Nothing matches so far.' : 'Nothing matches.'),
        next === null
          ? ''
          : el('div', { class: 'row end' },
            el('button', { class: 'quiet', type: 'button', click: () => attempt(() => search(filter, all, next)) },
              'Older')));
    }
  }

  updateLink();
  await search({}, []);
  return card('', form, results);
}

/** The parameters of the API. Days begin in the browser's time zone. */
function filterOf(form) {
  const { from, to, space, actor, ...others } = valuesOf(form);
  const start = (day, later) => {
    const time = new Date(`${day}T00:00`);
    time.setDate(time.getDate() + later);
    return time.toJSON();
  };
  return Object.fromEntries(
    Object.entries({
      ...others,
      space: space.trim(),
      actor: actor.trim(),
      from: from && start(from, 0),
      until: to && start(to, 1),
    }).filter(([, value]) => value),
  );
}

async function findRows(filter, after) {
  const rows = [];
  let next = after;
  for (let request = 0; request < MOST_REQUESTS && rows.length < ROWS && (next || request === 0); request++) {
    const page = await api.get(`changes?${new URLSearchParams({ ...filter, limit: ROWS, after: next ?? '' })}`);
    rows.push(...page.Entries);
    next = page.Next;
  }
  return { rows, next };
}
