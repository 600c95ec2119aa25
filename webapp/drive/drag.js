// Moves items by dragging. Every link to a folder is a target: in the list, the breadcrumbs and the sidebar.

import { el } from '../shared/dom.js';
import { t } from '../shared/language.js';
import { contains, isSame, mayMove, takesFiles } from './account.js';
import { folderOfHash, parentOf } from './address.js';
import { canTransfer } from './api.js';
import { moveDropped } from './changes.js';

const TYPE = 'application/x-apidrive-items'; // other programs and the drop zone for uploads ignore it
let dragged = [];
let highlighted = null;

/** Handles the event dragstart for these items. */
export function startDrag(event, items) {
  if (!items.every(mayMove)) {
    event.preventDefault();
    return;
  }
  const label = el('div', { class: 'drag-label' },
    items.length === 1 ? items[0].Name : t('{count, plural, one {# item} other {# items}}', { count: items.length }));
  dragged = items;
  document.body.append(label);
  event.dataTransfer.effectAllowed = 'move';
  event.dataTransfer.setData(TYPE, 'move');
  event.dataTransfer.setDragImage(label, 0, 0);
  setTimeout(() => label.remove()); // the browser has taken its picture by then
  event.target.addEventListener('dragend', endDrag, { once: true });
}

function endDrag() {
  dragged = [];
  highlight(null);
}

/** Returns the {element, folder} under the pointer; null unless all dragged items can move there. */
function targetOf({ target, dataTransfer }) {
  if (dragged.length === 0 || !dataTransfer.types.includes(TYPE)) {
    return null;
  }
  const element = target.closest?.('#file-rows > *, #places a, .crumbs a');
  const link = element?.querySelector('a') ?? element;
  const folder = link?.hash && folderOfHash(link.hash);
  return folder && takesFiles(folder) && dragged.every((item) => canMove(item, folder)) ? { element, folder } : null;
}

const canMove = (item, folder) =>
  canTransfer(item, folder) && !contains(item, folder)
  && !isSame(parentOf(item), folder);

function highlight(element) {
  highlighted?.classList.remove('is-drop-target');
  element?.classList.add('is-drop-target');
  highlighted = element;
}

function offerDrop(event) {
  const target = targetOf(event);
  highlight(target?.element);
  if (target) {
    event.preventDefault();
  }
}

addEventListener('dragenter', offerDrop);
addEventListener('dragover', offerDrop);
addEventListener('drop', (event) => {
  const target = targetOf(event);
  if (target) {
    event.preventDefault();
    moveDropped(dragged, target.folder);
  }
  endDrag();
});
