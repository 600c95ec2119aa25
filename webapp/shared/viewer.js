// Shows the previews of files over the whole page. The styles are in preview.css.

import { el, replaceIfChanged } from './dom.js';
import { lockText } from './file-lock.js';
import { bytes } from './format.js';
import { icon } from './icons.js';
import { t } from './language.js';
import { withQuery } from './preview/source.js';

/** @typedef {{label: string, icon: import('./icons.js').IconName, run: () => unknown}} Action */

/**
 * Shows files[index], and calls `onMove` with each new index. `actionsFor` returns the further buttons of a file.
 * Returns {closed, close, reload, showLock}; the last shows a changed Lock, and leaves the preview as it is.
 * @param {{Name: string, Size: number, url: string, Lock?: any, save?: () => unknown}[]} files
 * @param {number} index
 * @param {{onMove?: (index: number) => unknown, actionsFor?: (file: object) => Action[]}} [options]
 */
export function openViewer(files, index, { onMove, actionsFor = () => [] } = {}) {
  let position = index;
  let stage = el('div');
  const name = el('h2', { id: 'viewer-name' });
  const about = el('small');
  const lock = el('p', { class: 'viewer-note', role: 'status' });
  const actions = el('span');
  const download = el('a', {
    class: 'button only',
    title: t('Download'),
    'aria-label': t('Download'),
    click: (event) => {
      if (files[position].save) {
        event.preventDefault();
        files[position].save();
      }
    },
  }, icon('download'));
  const showLock = () => {
    const { Lock } = files[position];
    replaceIfChanged(lock, Lock && [icon('lock'), lockText(Lock)]);
  };
  const show = async () => {
    const file = files[position];
    const own = el('div', { class: 'viewer-stage' }, el('p', { class: 'no-preview' }, t('Loading…')));
    name.textContent = file.Name;
    const place = files.length > 1 && t('{number} of {count}', { number: position + 1, count: files.length });
    about.textContent = [bytes(file.Size), place].filter(Boolean).join(' · ');
    showLock();
    download.href = file.save ? '#' : withQuery(file.url, 'download');
    download.download = file.Name;
    if ([stage, actions].some((part) => part.contains(document.activeElement))) {
      closeButton.focus();
    }
    actions.replaceChildren(...actionsFor(file).map((action) => tool(action.icon, action.label, action.run)));
    stage.replaceWith(own);
    stage = own;
    const { preview } = await import('./preview.js');
    own.replaceChildren(await preview(file));
  };
  const move = (step) => {
    position = (position + step + files.length) % files.length;
    show();
    onMove?.(position);
  };
  const keydown = (event) => {
    const { target } = event;
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    const needsArrows = target.matches('video, audio, input') || target.scrollWidth > target.clientWidth;
    if (step && files.length > 1 && !needsArrows && !event.altKey && !event.metaKey) {
      move(step);
    }
  };
  const close = () => dialog.close();
  const closeButton = tool('remove', t('Close'), close);
  const dialog = el('dialog', { class: 'viewer', 'aria-labelledby': name.id, keydown },
    el('div', { class: 'viewer-bar' }, el('div', { 'aria-live': 'polite' }, name, about), actions,
      files.length > 1
        && el('span', { class: 'viewer-steps' }, tool('left', t('Previous file'), () => move(-1)),
          tool('right', t('Next file'), () => move(1))), download, closeButton), lock, stage);
  const closed = new Promise((resolve) => {
    dialog.addEventListener('close', resolve);
  }).then(() => dialog.remove());
  closeButton.autofocus = true;
  show();
  document.body.append(dialog);
  dialog.showModal();
  return { closed, close, reload: show, showLock };
}

const tool = (picture, label, click) =>
  el('button', { type: 'button', class: 'button only', title: label, 'aria-label': label, click }, icon(picture));
