// Safe previews: media in the browser's own elements, PDF on canvases, text as plain text. An uploaded document never
// runs as a page of this site; the response headers prevent that, too. The styles are in preview.css.

import { el } from './dom.js';
import { bytes, count } from './format.js';
import { csrfHeader } from './http.js';
import { icon } from './icons.js';
import { pdfPages } from './pdf.js';
import { zoomable } from './zoom.js';

const MAX_TEXT_BYTES = 65_536;
const TEXT_TYPE = /^(text\/(?!html)|application\/(json|xml|(x-)?(yaml|sh|shellscript|javascript)|sql|toml)\b)/;
const TEXT_NAME = /\.(txt|md|log|csv|json|ya?ml|toml|ini|conf|properties|sql|sh|py|java|go|rs|c|h)$/i;
const CANNOT_SHOW = 'This file cannot be shown here. Download it to open it.';

let current = new AbortController(); // a page shows one preview at a time

/**
 * Returns an element that shows a file, given as {Name, Size, MediaType, url}. Stops the previous preview. In place of
 * `url`, a file may have `load(signal)`, which returns a URL, and `save()`, which downloads it.
 */
export async function preview(file) {
  current.abort();
  current = new AbortController();
  const content = await contentOf(file, current.signal).catch(({ notice }) => placeholder(notice ?? CANNOT_SHOW));
  const box = el('div', { class: 'file-preview' }, content);
  box.addEventListener('error', () => box.replaceChildren(placeholder(CANNOT_SHOW)), { capture: true });
  return box;
}

/** Shows files[index] over the whole page, and calls `onMove` with each new index. Returns {closed, close}. */
export function openViewer(files, index, { onMove } = {}) {
  let position = index;
  let stage = el('div');
  const name = el('h2', { id: 'viewer-name' });
  const about = el('small');
  const download = el('a', { class: 'button only', title: 'Download', 'aria-label': 'Download', click: (event) => {
    if (files[position].save) {
      event.preventDefault();
      files[position].save();
    }
  } }, icon('download'));
  const show = async () => {
    const file = files[position];
    const own = el('div', { class: 'viewer-stage' }, el('p', { class: 'no-preview' }, 'Loading …'));
    name.textContent = file.Name;
    about.textContent = bytes(file.Size)
      + (files.length > 1 ? ` · ${count(position + 1)} of ${count(files.length)}` : '');
    download.href = file.save ? '#' : `${file.url}${file.url.includes('?') ? '&' : '?'}download`;
    download.download = file.Name;
    stage.replaceWith(own);
    stage = own;
    own.replaceChildren(await preview(file));
  };
  const move = (step) => {
    position = (position + step + files.length) % files.length;
    if (stage.contains(document.activeElement)) {
      closeButton.focus();
    }
    show();
    onMove?.(position);
  };
  const keydown = (event) => {
    const { target } = event;
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    const needsArrows = target.matches('video, audio') || target.scrollWidth > target.clientWidth;
    if (step && files.length > 1 && !needsArrows && !event.altKey && !event.metaKey) {
      move(step);
    }
  };
  const close = () => dialog.close();
  const closeButton = tool('remove', 'Close', close);
  const dialog = el('dialog', { class: 'viewer', 'aria-labelledby': name.id, keydown },
    el('div', { class: 'viewer-bar' }, el('div', { 'aria-live': 'polite' }, name, about),
      files.length > 1 && [tool('left', 'Previous file', () => move(-1)), tool('right', 'Next file', () => move(1))],
      download, closeButton), stage);
  const closed = new Promise((resolve) => {
    dialog.addEventListener('close', resolve);
  }).then(() => dialog.remove());
  closeButton.autofocus = true;
  show();
  document.body.append(dialog);
  dialog.showModal();
  return { closed, close };
}

async function contentOf(file, signal) {
  const type = file.MediaType.toLowerCase();
  const [kind] = type.split('/');
  const url = async () => file.url ?? file.load(signal).catch((failure) => {
    throw Object.assign(new Error('not loaded', { cause: failure }), { notice: failure.message });
  });
  if (file.Size === 0) {
    return placeholder('This file is empty.');
  }
  if (kind === 'video' || kind === 'audio') {
    const player = el(kind, { controls: true, preload: 'metadata', playsinline: true, 'aria-label': file.Name,
      src: await url() });
    return kind === 'audio' ? [el('div', { class: 'cover' }, icon('music')), player] : player;
  }
  if (kind === 'image') { // the scripts of an SVG do not run in an img element
    return zoomable(el('img', { alt: file.Name, src: await url(), draggable: 'false' }), 'Picture');
  }
  if (type.startsWith('application/pdf') || /\.pdf$/i.test(file.Name)) {
    return zoomable(await pdfPages(await url(), signal), 'Pages');
  }
  return TEXT_TYPE.test(type) || TEXT_NAME.test(file.Name) ? text({ ...file, url: await url() }, signal)
    : placeholder('No preview for this type of file.');
}

async function text(file, signal) {
  // A browser cannot decode a range of an encoded file. The extra byte shows whether the text goes on.
  const range = file.ContentEncoding ? {} : { Range: `bytes=0-${MAX_TEXT_BYTES}` };
  const answer = await fetch(file.url, { headers: { ...range, ...csrfHeader() }, signal });
  if (!answer.ok) {
    return placeholder('The text cannot be loaded now.');
  }
  const start = await readBeyond(answer.body, MAX_TEXT_BYTES);
  const shown = await start.slice(0, MAX_TEXT_BYTES).arrayBuffer();
  return [el('pre', { tabindex: 0, role: 'region', 'aria-label': 'Text of the file' },
    decoder(file.MediaType).decode(shown, { stream: true })), // the last character may be cut
  start.size > MAX_TEXT_BYTES && el('p', {}, 'This is only the beginning. Download the file to read all of it.')];
}

/** Reads a stream into a Blob, and stops as soon as that has more than `limit` bytes. */
async function readBeyond(stream, limit) {
  const reader = stream.getReader();
  const parts = [];
  let size = 0;
  while (size <= limit) {
    const { done, value } = await reader.read();
    if (done) {
      break;
    }
    parts.push(value);
    size += value.length;
  }
  await reader.cancel();
  return new Blob(parts);
}

function decoder(type) {
  try {
    return new TextDecoder(/;\s*charset="?([^\s;"]+)/i.exec(type)?.[1] ?? 'utf-8');
  } catch {
    return new TextDecoder(); // unknown charset
  }
}

const placeholder = (reason) => el('p', { class: 'no-preview' }, icon('file'), reason);

const tool = (picture, label, click) =>
  el('button', { type: 'button', class: 'button only', title: label, 'aria-label': label, click }, icon(picture));
