// Shows QR codes, which the server encodes. Their styles are in parts.css.

import { el, svg } from './dom.js';
import { drive, send } from './http.js';
import { t } from './language.js';

/** A figure with the QR code of `text`. `label` describes it to screen readers. */
export const qrCode = (text, label, captionText) =>
  qrFigure(send('POST', drive('shares/qr'), { Text: text }), label, captionText);

/** A figure with an encoded QR code: {Size, Path}, or a promise of it. */
export function qrFigure(encoded, label, captionText) {
  const code = svg('svg', { role: 'img', 'aria-label': label });
  const caption = el('figcaption', {}, captionText);
  Promise.resolve(encoded).then(({ Size, Path }) => {
    code.setAttribute('viewBox', `0 0 ${Size} ${Size}`);
    code.append(svg('path', { d: Path }));
  }, () => {
    code.remove();
    caption.textContent = t('The QR code cannot be loaded now.');
  });
  return el('figure', { class: 'qr' }, code, caption);
}
