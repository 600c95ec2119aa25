// Safe previews: media in the browser's own elements, PDF on canvases, text as plain text. An uploaded document never
// runs as a page of this site; the response headers prevent that, too. The styles are in preview.css.

import { el } from './dom.js';
import { icon } from './icons.js';
import { t } from './language.js';
import { kindOf } from './preview/kinds.js';
import { markdown } from './preview/markdown.js';
import { audio, picture, video } from './preview/media.js';
import { office } from './preview/office.js';
import { pdf } from './preview/pdf.js';
import { NoPreview } from './preview/source.js';
import { table } from './preview/table.js';
import { plainText } from './preview/text.js';

const PREVIEWS = { video, audio, picture, pdf, markdown, table, office, text: plainText };
const CANNOT_SHOW = t('This file cannot be shown here. It may be damaged, or have a format that this browser does not '
  + 'know. Download it to open it.');

let current = new AbortController(); // a page shows one preview at a time

/**
 * Returns an element that shows a file, given as {Name, Size, MediaType, url}. Stops the previous preview. In place of
 * `url`, an encrypted file has `load(signal)`, which returns a URL, and `save()`, which downloads it. If it
 * `isObject`, the server makes no thumbnail or text of it.
 */
export async function preview(file) {
  current.abort();
  current = new AbortController();
  const content = contentOf(file, current.signal)
    .catch((failure) => placeholder(failure instanceof NoPreview ? failure.message : CANNOT_SHOW));
  const box = el('div', { class: 'file-preview' }, progress());
  const shown = content.then((elements) => box.replaceChildren(...[elements].flat().filter(Boolean)));
  if (kindOf(file) !== 'office') { // the server may need seconds to convert it
    await shown;
  }
  box.addEventListener('error', () => box.replaceChildren(placeholder(CANNOT_SHOW)), { capture: true });
  return box;
}

async function contentOf(file, signal) {
  if (file.Size === 0) {
    return placeholder(t('This file is empty.'));
  }
  return PREVIEWS[kindOf(file)]?.(file, signal) ?? placeholder(t('No preview for this type of file.'));
}

const progress = () =>
  el('p', { class: 'no-preview', role: 'status' }, t('Preparing the preview…'),
    el('progress', { 'aria-label': t('Preparing the preview') }));

const placeholder = (reason) => el('p', { class: 'no-preview' }, icon('file'), reason);
