// Shows plain text, and decodes the text for other previews.

import { el } from '../dom.js';
import { t } from '../language.js';
import { declaredEncoding } from './kinds.js';
import { converted, plainUrl, request } from './source.js';

const MAX_BYTES = 65_536;
const BYTE_ORDER_MARKS = { 'utf-8': [0xef, 0xbb, 0xbf], 'utf-16le': [0xff, 0xfe], 'utf-16be': [0xfe, 0xff] };

export const cutNote = () => el('p', {}, t('This is only the beginning. Download the file to read all of it.'));

/** An element that scrolls, also by keyboard. */
export const sheet = (tag, kind, content) =>
  el(tag, { class: `text-sheet ${kind}`, tabindex: 0, role: 'region', 'aria-label': t('Text of the file') }, content);

export async function plainText(file, signal) {
  const { text, isCut } = await readStart(file, MAX_BYTES, signal);
  return [sheet('pre', 'plain', text), isCut && cutNote()];
}

/** Decodes the first `limit` bytes of a file. Resolves with {text, isCut}. */
export async function readStart(file, limit, signal) {
  // A browser cannot decode a range of an encoded file. The extra byte shows whether the text goes on.
  const range = file.ContentEncoding ? {} : { Range: `bytes=0-${limit}` };
  const start = await readBeyond((await request(await plainUrl(file, signal), range, signal)).body, limit);
  const bytes = new Uint8Array(await start.slice(0, limit).arrayBuffer());
  const isCut = start.size > limit;
  const decode = (encoding) => ({ text: new TextDecoder(encoding).decode(bytes, { stream: isCut }), isCut });
  const known = encodingOf(bytes, file.MediaType);
  if (known) {
    return decode(known);
  }
  // The server guesses other encodings as it does for the search. It cannot read each file, such as an encrypted one.
  const found = await converted(file, 'text', signal).then((answer) => answer.json()).catch(() => null);
  return found
    ? { text: found.Text.slice(0, limit), isCut: !found.IsComplete || found.Text.length > limit }
    : decode(isUtf8(bytes) ? 'utf-8' : 'windows-1252');
}

function encodingOf(bytes, mediaType) {
  const marked = Object.keys(BYTE_ORDER_MARKS)
    .find((encoding) => BYTE_ORDER_MARKS[encoding].every((byte, index) => bytes[index] === byte));
  return marked ?? declaredEncoding(mediaType) ?? (isUtf8(bytes) && !bytes.includes(0) ? 'utf-8' : null);
}

/** A few damaged bytes leave a text UTF-8. */
function isUtf8(bytes) {
  const beyondAscii = new TextDecoder().decode(bytes, { stream: true }).replace(/\p{ASCII}+/gu, '');
  return beyondAscii.replaceAll('\ufffd', '').length >= beyondAscii.length / 2;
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
