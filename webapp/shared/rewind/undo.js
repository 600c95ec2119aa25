// The dialog that undoes what one actor has changed since a moment, in all spaces at once. It is one rewind for each
// space. A page that uses it links forms.css and rewind.css.

import { displayName } from '../display-names.js';
import { el } from '../dom.js';
import { dayAndTime } from '../format.js';
import { button, form, openDialog, submit } from '../forms.js';
import { helpLink } from '../help.js';
import { drive, send } from '../http.js';
import { iconTile } from '../icons.js';
import { rich, t } from '../language.js';
import { actorIcon, actorName, disconnecter, isConnected, loadActor } from './actor.js';
import { ROOM_NOTE } from './effects.js';
import { rewindSteps } from './steps.js';
import { spacePreview, spaceProgress } from './undo-space.js';

const UNDO = {
  running: t('Undoing the changes…'),
  done: t('The changes are undone'),
  failed: t('Not everything is undone'),
};
const TAKING_BACK = {
  running: t('Taking the undo back…'),
  done: t('The undo is taken back'),
  failed: t('Not everything is taken back'),
};

/**
 * @typedef {object} UndoRequest
 * @property {string} actor its id, or the name of an account
 * @property {string | null} [since] a time in the form of RFC 3339; the dialog then begins with the preview
 * @property {boolean} [disconnect] whether to end the actor's access first, if this person may
 * @property {string} [name] for an actor whose name the server does not know, or no longer
 * @property {(space: string) => ((path: string) => Promise<string>) | false} [decrypter] false for a locked space
 */

/**
 * Resolves when the dialog is closed.
 * @param {UndoRequest} request
 */
export function openUndo({ actor: id, since = null, disconnect = false, name = null, decrypter = () => false }) {
  const dialog = openDialog(t('Undo changes'));
  const who = el('div', { class: 'undo-actor', hidden: true });
  const steps = rewindSteps(load, preview);
  let session = null;

  async function load(day) {
    session ??= await send('GET', drive('session'));
    const actor = await loadActor(id, day);
    const title = el('b', {}, el('bdi', {}, name ?? actorName(actor)));
    const isOthers = actor.Kind !== 'person' && actor.Account !== null && actor.Account !== session.Account;
    who.hidden = false;
    who.replaceChildren(iconTile(actorIcon(actor)),
      el('p', {}, isOthers ? rich('{device} of {owner}', { device: title, owner: displayName(actor.Account) }) : title,
        el('small', {}, t('Only these changes go back. The work of others stays.'))));
    return actor;
  }

  const spacesOf = ({ Spaces }, moment) =>
    Spaces.filter(({ Last }) => Date.parse(Last) >= Date.parse(moment)).map((space) => ({
      ...space,
      title: space.Space === session.Account ? t('My files') : space.DisplayName,
      decrypt: decrypter(space.Space),
    }));

  async function preview(moment, back) {
    const actor = await load();
    const query = { rewind: moment, by: actor.Id };
    const wantsEnd = disconnect && isConnected(actor);
    const end = wantsEnd && await disconnecter(actor, session);
    const confirm = submit(end ? t('Disconnect and undo') : t('Undo changes'));
    const note = el('p', { class: 'soft' });
    const spaces = spacesOf(actor, moment);
    const parts = spaces.map((space) => spacePreview(space, query, update));

    function update() {
      const hasWork = parts.some((part) => part.hasWork());
      confirm.hidden = !hasWork && !end;
      note.hidden = !hasWork && parts.length > 0;
      note.textContent = hasWork
        ? [t('You can take this undo back.'), ROOM_NOTE].join(' ')
        : t('There are no changes to undo.');
    }

    async function start() {
      const jobs = parts.map((part) => part.job()).filter(Boolean);
      if (end) {
        await end();
        // It may have gone on until now, also in other spaces.
        const isNew = ({ Space, Last }) =>
          !jobs.some((job) => job.space.Space === Space)
          && !spaces.some((seen) => seen.Space === Space && seen.Last === Last);
        jobs.push(...spacesOf(await loadActor(actor.Id), moment).filter(isNew).map((space) => ({ space, query })));
      }
      run(jobs, UNDO, end && disconnectedNote(actor));
    }

    for (const part of parts) {
      await part.load(); // one at a time, because a comparison is heavy work for the server
    }
    update();
    return form([
      el('h3', { tabindex: -1 }, t('Changes since {time}', { time: dayAndTime(moment) })),
      ...parts.map((part) => part.element),
      end && el('p', {}, t('It loses its access first, so that it cannot change anything again.')),
      wantsEnd && !end && el('p', {}, cannotDisconnect(actor, session)),
      note,
    ], [back, confirm], start);
  }

  /** Starts the rewinds one after the other, and shows them until all have ended. */
  async function run(jobs, texts, advice) {
    const heading = el('h3', { tabindex: -1 });
    const note = el('p', { class: 'soft' });
    const parts = jobs.map((job) => spaceProgress(job, update));
    const reversed = () => parts.map((part) => part.reverse()).filter(Boolean);
    const undo = button(t('Undo'), () => run(reversed(), TAKING_BACK), '', t('take this undo back'));
    const close = button(t('Done'), dialog.close, 'primary');

    function update() {
      const has = (state) => parts.some((part) => part.state() === state);
      const isOver = !has('waiting') && !has('running');
      heading.textContent = isOver ? texts[has('failed') ? 'failed' : 'done'] : texts.running;
      note.textContent = has('waiting') ? t('Keep this page open.') : t('You may close this page.');
      note.hidden = isOver;
      close.hidden = !isOver;
      undo.hidden = !isOver || texts === TAKING_BACK || reversed().length === 0;
      if (document.activeElement === document.body) { // the pressed button has gone
        heading.focus();
      }
    }

    update();
    steps.replace(
      el('div', { class: 'stack' },
        el('div', { class: 'stack', role: 'status' }, heading, parts.map((part) => part.element), note), advice,
        el('div', { class: 'buttons' }, undo, close)),
    );
    for (const part of parts.filter(({ state }) => state() === 'waiting')) {
      await part.start();
    }
    await dialog.closed;
    parts.forEach((part) => part.stop());
  }

  dialog.show(who, steps.element);
  steps.begin(since);
  return dialog.closed;
}

function cannotDisconnect({ Account }, session) {
  if (Account === session.Account) {
    return t('This is the browser that you are using, so it stays signed in.');
  }
  return Account === null
    ? t('It stays connected, and can change files again. Ask an administrator to disconnect it.')
    : t('It stays connected, and can change files again. Ask {name} or an administrator to disconnect it.', {
      name: displayName(Account),
    });
}

const disconnectedNote = ({ Kind }) =>
  el('p', {}, el('b', {}, t('It is disconnected.')), ' ',
    Kind !== 'browser' && [
      t('A computer that synced with it keeps its damaged files. Clean that computer, remove the '
        + 'account from its sync app, and add it again with a new, empty folder.'),
      ' ',
      helpLink('docs/use/undo.html#clean-the-infected-computer', t('Read how')),
    ]);
