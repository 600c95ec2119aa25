// Safe previews: media in the browser's own elements, text as plain text. An uploaded document never runs as a page of
// this site; the response headers prevent that, too.

import { csrfHeader } from '../page/http.js';

const MAX_TEXT_BYTES = 65_536; // bytes
const TEXTS = ['text/plain', 'text/csv', 'text/markdown', 'application/json'];
const PDF = 'application/pdf';
const NONE = { element: null, note: null, canOpen: false };

/**
 * Previews a file, given as {url, name, type, size}. Returns {element, note, canOpen}: the element that shows the
 * file, or null; a remark, or null; whether a browser opens it at its address.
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

/** A player with the browser's own controls, which seek with range requests. */
function media(kind, object) {
  const element = document.createElement(kind);
  element.controls = true;
  element.preload = 'metadata';
  element.playsInline = true;
  element.setAttribute('aria-label', object.name ?? kind);
  element.src = object.url;
  return element;
}

/** An img element, in which the scripts of an SVG do not run. */
function picture(object) {
  const element = document.createElement('img');
  element.alt = object.name ?? 'Picture';
  element.src = object.url;
  return element;
}

async function text(object) {
  const answer = await fetch(object.url, { headers: { Range: `bytes=0-${MAX_TEXT_BYTES - 1}`, ...csrfHeader() } });
  if (!answer.ok) {
    return { ...NONE, note: 'The text cannot be loaded now.' };
  }
  const element = document.createElement('pre');
  element.tabIndex = 0;
  element.setAttribute('role', 'region');
  element.setAttribute('aria-label', 'Text of the file');
  // the last character may be cut
  element.textContent = decoder(object.type).decode(await answer.arrayBuffer(), { stream: true });
  return { ...NONE, element,
    note: object.size > MAX_TEXT_BYTES ? 'This is only the beginning. Download the file to read all of it.' : null };
}

function decoder(type) {
  try {
    return new TextDecoder(/;\s*charset="?([^\s;"]+)/i.exec(type)?.[1] ?? 'utf-8');
  } catch {
    return new TextDecoder(); // unknown charset
  }
}
