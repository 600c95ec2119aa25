// The dialog that says who did what with a file or in a folder, and when.

import { displayName, sharedWith } from '../shared/display-names.js';
import { isFolder, nameOf } from '../shared/shares.js';
import { el } from '../shared/dom.js';
import { exactTime, plural, sentence } from '../shared/format.js';
import { button, openDialog } from '../shared/forms.js';
import { actorName } from '../shared/rewind/actor.js';
import { sourceOf, undoSinceButton } from '../shared/rewind/offers.js';
import { account, titleOf } from './account.js';
import { parentOf } from './address.js';
import { activity } from './api.js';
import { plainPath } from './encrypted.js';
import { undoHere } from './rewind/undo.js';

const ROWS = 50;
const MOST_REQUESTS = 10; // for one click; an answer may have no row, and only say where the search goes on
const OTHER_SPACE = 'another space'; // the detail of a move from or to one
const LIFECYCLE = 'lifecycle rule'; // the actor that deletes what has expired; its detail is "rule ID"

const quoted = (item) => `“${titleOf(item)}”`;

/** What the actor did. `it` names the file or folder. */
const DEEDS = new Map(Object.entries({
  write: (it) => `saved ${it}`,
  create: (it) => `created ${it}`,
  move: moved,
  copy: (it, { from, to }) => {
    if (from?.Path === to.Path) {
      return `restored an earlier version of ${it}`;
    }
    return from ? `created ${it} as a copy of ${quoted(from)}` : `added ${it}`;
  },
  trash: (it, { Detail }) => `moved ${it} to ${Detail === OTHER_SPACE ? 'another space' : 'the trash'}`,
  restore: (it) => `restored ${it} from the trash`,
  delete: (it, { Actor }) => (Actor === LIFECYCLE ? `deleted ${it}` : `deleted ${it} for good`),
  purge: (it) => `deleted ${it} from the trash`,
  prune: (it) => `deleted an earlier version of ${it}`,
  rewind: rewound,
  share: (it, { Detail }) => `shared ${it} ${sharedWith(Detail)}`,
  unshare: (it, { Detail }) => `stopped sharing ${it} ${sharedWith(Detail)}`,
  read: (it) => `opened ${it} as an administrator`,
  touch: (it) => `changed the date or permissions of ${it}`,
  annotate: (it) => `changed the properties of ${it}`,
  tag: (it) => `changed the tags of ${it}`,
  configure: (it) => `changed the settings of ${it}`,
}));

export function openActivity(item) {
  const dialog = openDialog(`Activity of ${quoted(item)}`);
  const list = el('ul', { class: 'activity', tabindex: 0, 'aria-label': 'Changes, the newest first' });
  const end = el('div', { role: 'status' }, el('p', { class: 'soft' }, 'Loading…'));

  const undo = (request) => {
    dialog.close();
    return undoHere(request);
  };

  async function load(after) {
    try {
      const { changes, next } = await findChanges(item, after);
      list.append(...changes.map((change) => line(change, item, undo)));
      list.hidden = list.childElementCount === 0;
      end.replaceChildren(
        next
          ? button('Show older', () => loadOlder(next))
          : el('p', { class: 'soft' },
            list.hidden ? 'There is no activity to show.' : 'There is nothing older to show.'),
      );
    } catch (failure) {
      end.replaceChildren(el('p', { class: 'error' }, sentence(failure.message)),
        button('Try again', () => loadOlder(after)));
    }
  }

  function loadOlder(after) {
    list.focus({ preventScroll: true });
    end.replaceChildren(el('p', { class: 'soft' }, 'Loading…'));
    load(after);
  }

  dialog.show(list, end);
  load(null);
}

/** Returns {changes, next}. A change has the places `to` and `from` with plain paths; null if they are not shown. */
async function findChanges(item, after) {
  const rows = [];
  let next = after;
  for (let request = 0; request < MOST_REQUESTS && rows.length < ROWS && (next || request === 0); request++) {
    const page = await activity(item, { limit: ROWS, ...next && { after: next } });
    rows.push(...page.Entries);
    next = page.Next;
  }
  const place = async (path) => (path === null
    ? null
    : { Space: item.Space, Path: await plainPath(item.Space, path) });
  return {
    next,
    changes: await Promise.all(
      rows.map(async (row) => ({ ...row, to: await place(row.Path), from: await place(row.OldPath) })),
    ),
  };
}

function line(change, item, undo) {
  const subject = change.to ?? change.from;
  const it = isFolder(subject) && subject.Path !== '' ? `the folder ${quoted(subject)}` : quoted(subject);
  const deed = DEEDS.get(change.Action)?.(it, change) ?? `changed ${it}`;
  const folder = parentOf(subject);
  const isBelow = isFolder(item) && folder.Path.length > item.Path.length;
  const about = [
    exactTime(change.At),
    isBelow && `in ${quoted(folder)}`,
    isFolder(subject) && change.Files > 0 && plural(change.Files, 'file'),
    sourceOf(change) && `with ${sourceOf(change)}`,
  ];
  return el('li', {},
    el('div', {}, el('strong', {}, actorOf(change)), ` ${deed}`, el('small', {}, about.filter(Boolean).join(' · '))),
    undoSinceButton(change, `${actorOf(change)} ${deed}`, undo));
}

function actorOf({ Actor, Detail }) {
  if (Actor === LIFECYCLE) {
    return Detail ? `The lifecycle rule “${Detail.replace('rule ', '')}”` : 'A lifecycle rule';
  }
  if (Actor === account.name) {
    return 'You';
  }
  if (Actor === null || Actor === 'everybody') {
    return 'Someone';
  }
  if (Actor.startsWith('link ')) {
    return Detail ? `“${Detail}”, with a link,` : 'Someone with a link'; // the detail is the name that was given
  }
  return displayName(Actor);
}

function rewound(it, { Detail, IsUndo, Undone }) {
  const time = (word) => (Date.parse(Detail) ? ` ${word} ${exactTime(Detail)}` : '');
  const changes = Undone ? `the changes of ${actorName(Undone)}` : 'some changes';
  return IsUndo ? `undid ${changes} in ${it}${time('since')}` : `rewound ${it}${time('to')}`;
}

function moved(it, { from, to }) {
  if (!from || !to) {
    return to ? `added ${it}` : `moved ${it} away`;
  }
  if (parentOf(from).Path === parentOf(to).Path) {
    return `renamed ${quoted(from)} to ${quoted(to)}`;
  }
  return `moved ${quoted(from)} from ${quoted(parentOf(from))} to ${quoted(parentOf(to))}`
    + (nameOf(from) === nameOf(to) ? '' : ` as ${quoted(to)}`);
}
