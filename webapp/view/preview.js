// Previews that can do no harm: media in elements of the browser, text as text. An uploaded document never runs as a page of
// this site; the header fields of the answer prevent that, too.

import { csrfHeader } from '../page/http.js';

const MOST_TEXT = 65_536; // bytes
const TEXTS = ['text/plain', 'text/csv', 'text/markdown', 'application/json'];
const PDF = 'application/pdf';
const NONE = { element: null, note: null, canOpen: false };

/**
 * Previews a file, given as {url, name, type, size}. Returns {element, note, canOpen}: the element that shows the file, or null;
 * a remark, or null; whether a browser opens it at its address.
 */
export async function preview(object) {
  const type = object.type.split(';')[0].trim().toLowerCase();
  const [kind] = type.split('/');
  if (object.size === 0) {
    return { ...NONE, note: 'This file is empty.' };
  }
  if (kind === 'video' || kind === 'audio') {
    return { ...NONE, element: media(kind, object) };
  }
  if (kind === 'image') {
    return { ...NONE, element: picture(object), canOpen: true };
  }
  if (TEXTS.includes(type)) {
    return text(object);
  }
  return type === PDF ? { ...NONE, note: '“Open” shows this PDF in a new tab.', canOpen: true }
    : { ...NONE, note: 'No preview for this type of file.' };
}

/** With the browser's own controls, which seek by asking for ranges. */
function media(kind, object) {
  const element = document.createElement(kind);
  element.controls = true;
  element.preload = 'metadata';
  element.playsInline = true;
  element.setAttribute('aria-label', object.name ?? kind);
  element.src = object.url;
  return element;
}

/** Scripts in a picture, as SVG may have them, do not run in an img. */
function picture(object) {
  const element = document.createElement('img');
  element.alt = object.name ?? 'Picture';
  element.src = object.url;
  return element;
}

async function text(object) {
  const answer = await fetch(object.url, { headers: { Range: `bytes=0-${MOST_TEXT - 1}`, ...csrfHeader() } });
  if (!answer.ok) {
    return { ...NONE, note: 'The text cannot be loaded now.' };
  }
  const element = document.createElement('pre');
  element.tabIndex = 0;
  element.setAttribute('role', 'region');
  element.setAttribute('aria-label', 'Text of the file');
  element.textContent = decoder(object.type).decode(await answer.arrayBuffer(), { stream: true }); // the last character may be cut
  return { ...NONE, element, note: object.size > MOST_TEXT ? 'This is only the beginning. Download the file to read all of it.' : null };
}

function decoder(type) {
  try {
    return new TextDecoder(/;\s*charset="?([^\s;"]+)/i.exec(type)?.[1] ?? 'utf-8');
  } catch {
    return new TextDecoder(); // of a name that nobody knows
  }
}
