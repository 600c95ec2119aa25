// Converts between the bytes of a file and the text of a textarea, which has no byte order mark and ends each line
// with LF. Accepts only files that come back byte for byte.

import { t } from '../../shared/language.js';
import { declaredEncoding } from '../../shared/preview/kinds.js';

const BYTE_ORDER_MARK = '\ufeff';
const NOT_UTF8 = t('This file is not UTF-8 text, so saving it here could damage it.');

/** Returns {text, format}. Throws an error with a message for the user. */
export function decodeText(bytes, mediaType) {
  const stored = decodeUtf8(bytes);
  if (stored.includes('\0') || (declaredEncoding(mediaType) ?? 'utf-8') !== 'utf-8') {
    throw new Error(NOT_UTF8);
  }
  const [lineEnd = '\n', otherLineEnd] = new Set(stored.match(/\r\n|\r|\n/g));
  if (otherLineEnd) {
    throw new Error(t('This file has several kinds of line endings, and saving it here would change them.'));
  }
  const mark = stored.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : '';
  return { text: stored.slice(mark.length).replaceAll(lineEnd, '\n'), format: { mark, lineEnd } };
}

export const encodeText = (text, { mark, lineEnd }) => new TextEncoder().encode(mark + text.replaceAll('\n', lineEnd));

function decodeUtf8(bytes) {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw new Error(NOT_UTF8);
  }
}
