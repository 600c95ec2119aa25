// The dialog that says who did what with a file or in a folder, and when.

import { displayName, recipientIn } from '../shared/display-names.js';
import { logRows } from '../shared/paging.js';
import { isFolder, nameOf } from '../shared/shares.js';
import { el } from '../shared/dom.js';
import { exactTime } from '../shared/format.js';
import { button, errorLine, openDialog } from '../shared/forms.js';
import { faceTile, iconTile } from '../shared/icons.js';
import { t } from '../shared/language.js';
import { actorName } from '../shared/rewind/actor.js';
import { sourceOf, undoSinceButton } from '../shared/rewind/offers.js';
import { account, quoted } from './account.js';
import { parentOf } from './address.js';
import { activity } from './api.js';
import { plainPath } from './encrypted.js';
import { undoHere } from './rewind/undo.js';

const OTHER_SPACE = 'another space'; // the detail of a move from or to one
const LIFECYCLE = 'lifecycle rule'; // the actor that deletes what has expired; its detail is "rule ID"

/** What was done. `name` is that of the file or folder, in quotation marks. */
const DEEDS = new Map(Object.entries({
  write: (name) => t('Saved {name}', { name }),
  create: (
    name,
    { to },
  ) => (to && isFolder(to) ? t('Created the folder {name}', { name }) : t('Created {name}', { name })),
  move: moved,
  copy: (name, { from, to }) => {
    if (from?.Path === to.Path) {
      return t('Restored an earlier version of {name}', { name });
    }
    return from
      ? t('Created {name} as a copy of {original}', { name, original: quoted(from) })
      : t('Added {name}', { name });
  },
  trash: (
    name,
    { Detail },
  ) => (Detail === OTHER_SPACE ? t('Moved {name} away', { name }) : t('Moved {name} to the trash', { name })),
  restore: (name) => t('Restored {name} from the trash', { name }),
  delete: (
    name,
    { Actor },
  ) => (Actor === LIFECYCLE ? t('Deleted {name}', { name }) : t('Deleted {name} for good', { name })),
  purge: (name) => t('Deleted {name} from the trash', { name }),
  prune: (name) => t('Deleted an earlier version of {name}', { name }),
  rewind: rewound,
  share: shared,
  unshare: unshared,
  read: (name) => t('Opened {name} as an administrator', { name }),
  touch: (name) => t('Changed the date or permissions of {name}', { name }),
  annotate: (name) => t('Changed the properties of {name}', { name }),
  tag: (name) => t('Changed the tags of {name}', { name }),
  configure: (name) => t('Changed the settings of {name}', { name }),
}));

export function openActivity(item) {
  const dialog = openDialog(t('Activity of {name}', { name: quoted(item) }));
  const list = el('ul', { class: 'activity', tabindex: 0, 'aria-label': t('Changes, the newest first') });
  const end = el('div', { role: 'status' }, el('p', { class: 'soft' }, t('Loading…')));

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
          ? button(t('Show older'), () => loadOlder(next))
          : el('p', { class: 'soft' },
            list.hidden ? t('There is no activity to show.') : t('There is nothing older to show.')),
      );
    } catch (failure) {
      end.replaceChildren(errorLine(failure), button(t('Try again'), () => loadOlder(after)));
    }
  }

  function loadOlder(after) {
    list.focus({ preventScroll: true });
    end.replaceChildren(el('p', { class: 'soft' }, t('Loading…')));
    load(after);
  }

  dialog.show(list, end);
  load(null);
}

/** Returns {changes, next}. A change has the places `to` and `from` with plain paths; null if they are not shown. */
async function findChanges(item, after) {
  const { rows, next } = await logRows((query) => activity(item, query), after);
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
  const name = quoted(subject);
  const deed = DEEDS.get(change.Action)?.(name, change) ?? t('Changed {name}', { name });
  const folder = parentOf(subject);
  const isBelow = isFolder(item) && folder.Path.length > item.Path.length;
  const about = [
    exactTime(change.At),
    isBelow && t('in {folder}', { folder: quoted(folder) }),
    isFolder(subject) && change.Files > 0
    && t('{count, plural, one {# file} other {# files}}', { count: change.Files }),
    change.Undone && t('Undone: {actor}', { actor: actorName(change.Undone) }),
    sourceOf(change),
  ];
  const [tile, actor] = actorOf(change);
  return el('li', {}, tile,
    el('div', {}, el('strong', {}, actor), el('div', {}, deed), el('small', {}, about.filter(Boolean).join(' · '))),
    undoSinceButton(change, `${actor} · ${deed}`, undo));
}

/** Returns the picture and the name. The detail of a link is the name that its user gave. */
function actorOf({ Actor, Detail }) {
  if (Actor === LIFECYCLE) {
    return [
      iconTile('clock'),
      Detail ? t('The lifecycle rule “{name}”', { name: Detail.replace('rule ', '') }) : t('A lifecycle rule'),
    ];
  }
  if (Actor === null || Actor === 'everybody') {
    return [iconTile('people'), t('Someone')];
  }
  if (Actor.startsWith('link ')) {
    return [iconTile('link'), Detail ? t('“{name}”, with a link', { name: Detail }) : t('Someone with a link')];
  }
  return [faceTile(displayName(Actor)), Actor === account.name ? t('You') : displayName(Actor)];
}

/** The detail has the kind of the share, and then its recipient. */
function shared(name, { Detail }) {
  return {
    link: t('Shared {name} by a link', { name }),
    everybody: t('Shared {name} with everyone', { name }),
    bucket: t('Shared {name} as an S3 bucket', { name }),
  }[Detail.split(' ')[0]] ?? t('Shared {name} with {person}', { name, person: displayName(recipientIn(Detail)) });
}

function unshared(name, { Detail }) {
  return {
    link: t('Stopped sharing {name} by a link', { name }),
    everybody: t('Stopped sharing {name} with everyone', { name }),
    bucket: t('Stopped sharing {name} as an S3 bucket', { name }),
  }[Detail.split(' ')[0]]
    ?? t('Stopped sharing {name} with {person}', { name, person: displayName(recipientIn(Detail)) });
}

function rewound(name, { Detail, IsUndo }) {
  if (!Date.parse(Detail)) {
    return IsUndo ? t('Undid changes in {name}', { name }) : t('Rewound {name}', { name });
  }
  const values = { name, time: exactTime(Detail) };
  return IsUndo ? t('Undid changes in {name} since {time}', values) : t('Rewound {name} to {time}', values);
}

function moved(name, { from, to }) {
  if (!from || !to) {
    return to ? t('Added {name}', { name }) : t('Moved {name} away', { name });
  }
  const values = { name: quoted(from), newName: quoted(to), from: quoted(parentOf(from)), to: quoted(parentOf(to)) };
  if (parentOf(from).Path === parentOf(to).Path) {
    return t('Renamed {name} to {newName}', values);
  }
  return nameOf(from) === nameOf(to)
    ? t('Moved {name} from {from} to {to}', values)
    : t('Moved {name} from {from} to {to} as {newName}', values);
}
