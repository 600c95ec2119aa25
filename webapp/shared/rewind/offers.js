// The buttons and questions that lead to the undo.

import { el } from '../dom.js';
import { dayAndTime } from '../format.js';
import { button, iconButton, openDialog } from '../forms.js';
import { icon, iconTile } from '../icons.js';
import { rich, t } from '../language.js';
import { actorIcon, actorName, isConnected, loadActor } from './actor.js';
import { justBefore } from './moments.js';
import { openUndo } from './undo.js';

const WRITING = ['add', 'change', 'delete'];

/** The button in the row of a device, key or browser. */
export const undoButton = (actor, name) => button(t('Undo changes'), () => openUndo({ actor }), '', name);

/** Like `undoButton`, for a row that has little room. */
export const undoIcon = (actor, name) => iconButton('restore', t('Undo changes'), name, () => openUndo({ actor }));

/** The button in the row of a share; false unless that is a link that can write. */
export const undoLinkButton = ({ Id, Kind, Rights }, name) =>
  Kind === 'link' && WRITING.some((right) => Rights.includes(right))
  && undoIcon(Id, name);

/** Offers the undo of an actor whose access has just ended, if it has changed anything. Does not wait for that. */
export function offerUndo(actor, name) {
  loadActor(actor).then(({ Spaces }) => Spaces.length > 0 && ask(actor, name, Spaces), () => {}); // only an offer
}

function ask(actor, name, spaces) {
  const dialog = openDialog(t('“{name}” has lost its access', { name }));
  const last = Math.max(...spaces.map(({ Last }) => Date.parse(Last)));
  dialog.show(
    el('p', {},
      t('It last changed files {time}. If it has done damage, you can undo that.', { time: dayAndTime(last) })),
    el('div', { class: 'buttons' }, button(t('Done'), dialog.close), button(t('Undo changes'), () => {
      dialog.close();
      openUndo({ actor, name: t('“{name}”', { name }) });
    }, 'primary')),
  );
}

/** The button in a row of the log, which undoes that change and the later ones; false if the caller may not. */
export function undoSinceButton({ At, Action, Undoable }, subject, open = openUndo) {
  const undo = ({ Id }) =>
    open({ actor: Id, since: justBefore(At), name: Action === 'rewind' ? t('This rewind or undo') : null });
  const click = () => (Undoable.length === 1 ? undo(Undoable[0]) : chooseActor(Undoable, At, undo));
  return Undoable.length > 0 && iconButton('restore', t('Undo from here'), subject, click);
}

/** The device, key or browser that a row of the log came from; null if the caller may not know it. */
export function sourceOf({ Undoable }) {
  const source = Undoable.find(isConnected);
  return source ? actorName(source) : null;
}

function choiceText(actor) {
  const name = el('bdi', {}, actorName(actor));
  if (actor.Kind === 'person') {
    return rich('All changes of {name}', { name });
  }
  return isConnected(actor) ? rich('Only the changes of {name}', { name }) : name;
}

function chooseActor(actors, at, onChoose) {
  const dialog = openDialog(t('Whose changes?'));
  const choice = (actor) =>
    el('button', {
      type: 'button',
      class: 'choose',
      click: () => {
        dialog.close();
        onChoose(actor);
      },
    }, iconTile(actorIcon(actor)), el('span', {}, choiceText(actor)), icon('right'));
  dialog.show(el('p', {}, t('You will see a preview of what goes back, from {time} on.', { time: dayAndTime(at) })),
    el('div', { class: 'undo-choices' }, actors.map(choice)));
}
