// The buttons and questions that lead to the undo.

import { el } from '../dom.js';
import { dayAndTime } from '../format.js';
import { button, iconButton, openDialog } from '../forms.js';
import { icon, iconTile } from '../icons.js';
import { actorIcon, actorName, isConnected, loadActor } from './actor.js';
import { justBefore } from './moments.js';
import { openUndo } from './undo.js';

const WRITING = ['add', 'change', 'delete'];

/** The button in the row of a device, key or browser. */
export const undoButton = (actor, name) => button('Undo changes', () => openUndo({ actor }), '', name);

/** Like `undoButton`, for a row that has little room. */
export const undoIcon = (actor, name) => iconButton('restore', 'Undo changes', name, () => openUndo({ actor }));

/** The button in the row of a share; false unless that is a link that can write. */
export const undoLinkButton = ({ Id, Kind, Rights }, name) =>
  Kind === 'link' && WRITING.some((right) => Rights.includes(right))
  && undoIcon(Id, name);

/** Offers the undo of an actor whose access has just ended, if it has changed anything. Does not wait for that. */
export function offerUndo(actor, name) {
  loadActor(actor).then(({ Spaces }) => Spaces.length > 0 && ask(actor, name, Spaces), () => {}); // only an offer
}

function ask(actor, name, spaces) {
  const dialog = openDialog(`“${name}” has lost its access`);
  const last = Math.max(...spaces.map(({ Last }) => Date.parse(Last)));
  dialog.show(el('p', {}, `It last changed files ${dayAndTime(last)}. If it has done damage, you can undo that.`),
    el('div', { class: 'buttons' }, button('Done', dialog.close), button('Undo changes', () => {
      dialog.close();
      openUndo({ actor, name: `“${name}”` });
    }, 'primary')));
}

/** The button in a row of the log, which undoes that change and the later ones; false if the caller may not. */
export function undoSinceButton({ At, Action, Undoable }, subject, open = openUndo) {
  const undo = ({ Id }) =>
    open({ actor: Id, since: justBefore(At), name: Action === 'rewind' ? 'This rewind or undo' : null });
  const click = () => (Undoable.length === 1 ? undo(Undoable[0]) : chooseActor(Undoable, At, undo));
  return Undoable.length > 0 && iconButton('restore', 'Undo from here', subject, click);
}

/** The device, key or browser that a row of the log came from; null if the caller may not know it. */
export function sourceOf({ Undoable }) {
  const source = Undoable.find(isConnected);
  return source ? actorName(source) : null;
}

function chooseActor(actors, at, onChoose) {
  const dialog = openDialog('Whose changes?');
  const choice = (actor) =>
    el('button', {
      type: 'button',
      class: 'choose',
      click: () => {
        dialog.close();
        onChoose(actor);
      },
    }, iconTile(actorIcon(actor)),
      el('span', {}, actor.Kind === 'person' ? 'All changes of ' : 'Only the changes of ',
        el('bdi', {}, actorName(actor))), icon('right'));
  dialog.show(el('p', {}, `You will see a preview of what goes back, from ${dayAndTime(at)} on.`),
    el('div', { class: 'undo-choices' }, actors.map(choice)));
}
