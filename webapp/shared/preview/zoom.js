// Zooms a picture or the pages of a PDF: by buttons and double click. The mouse drags the visible part.

import { el } from '../dom.js';
import { t } from '../language.js';

const FACTORS = [1, 1.5, 2, 3, 5, 8]; // times the size that fits

/** Returns a scrolling frame around `content`, and the buttons that zoom it. */
export function zoomable(content, label) {
  let level = 0;
  let fittingWidth;

  /** Keeps the point under the pointer in place, or else the centre. */
  const zoom = (wanted, pointer) => {
    const view = frame.getBoundingClientRect();
    const { x, y } = pointer ?? { x: view.x + view.width / 2, y: view.y + view.height / 2 };
    const before = content.getBoundingClientRect();
    fittingWidth = level === 0 ? before.width : fittingWidth;
    level = Math.max(0, Math.min(FACTORS.length - 1, wanted));
    frame.classList.toggle('is-zoomed', level > 0);
    content.style.width = level > 0 ? `${fittingWidth * FACTORS[level]}px` : '';
    factor.textContent = `${100 * FACTORS[level]} %`;
    const after = content.getBoundingClientRect();
    const growth = after.width / before.width;
    frame.scrollBy(after.x + (x - before.x) * growth - x, after.y + (y - before.y) * growth - y);
  };
  const drag = (event) => {
    if (event.pointerType === 'mouse' && event.buttons === 1 && event.target !== frame) {
      frame.scrollBy(-event.movementX, -event.movementY);
    }
  };
  const step = (sign, name, by) =>
    el('button', {
      type: 'button',
      class: 'button only',
      title: name,
      'aria-label': name,
      click: () => zoom(level + by),
    }, sign);
  const factor = el('output', {}, '100 %');
  const frame = el('div', {
    class: 'zoom-frame',
    tabindex: 0,
    role: 'region',
    'aria-label': label,
    pointermove: drag,
    dblclick: (event) => zoom(level > 0 ? 0 : 2, event),
  }, content);
  return [
    frame,
    el('div', { class: 'zoom-buttons' }, step('−', t('Zoom out'), -1), factor, step('+', t('Zoom in'), 1)),
  ];
}
