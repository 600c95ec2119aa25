// Rules for the names of files and folders.

import { t } from './language.js';

const FORBIDDEN = /[<>:"\\|?*]/;
// biome-ignore lint/suspicious/noControlCharactersInRegex: finding them is its purpose
const CONTROL = /[\u0000-\u001f]/;
const DEVICE = /^(con|prn|aux|nul|(?:com|lpt)[1-9¹²³]) *(?:\.|$)/i;
const MAX_LENGTH = 255; // UTF-16 code units, in NTFS
const MAX_URL_PATH = 4_000; // half of the 8 KiB that web servers allow for all headers

/** Says why Windows cannot store a file or folder with this name; null if it can. */
export function windowsWarning(name) {
  return [
    FORBIDDEN.test(name)
    && t('Windows cannot store a name with “{character}”.', { character: FORBIDDEN.exec(name)[0] }),
    CONTROL.test(name) && t('Windows cannot store a name with control characters.'),
    /[. ]$/.test(name) && t('Windows cannot store a name that ends in a dot or a blank.'),
    DEVICE.test(name) && t('Windows cannot store the name “{name}”.', { name: DEVICE.exec(name)[1] }),
    name.length > MAX_LENGTH
    && t('Windows cannot store a name of more than {count} characters.', { count: MAX_LENGTH }),
  ].find(Boolean) ?? null;
}

/** The first warning about a name in the path, if any. */
export const pathWarning = (path) => path.split('/').map(windowsWarning).find(Boolean);

/** Turns "plans/cv.pdf" and 2 into "plans/cv (2).pdf". */
export const numbered = (path, number) => path.replace(/(?<=[^/])(\.[^./]+)?$/, ` (${number})$1`);

/** Whether a web server may refuse this path in a URL, unless it is configured as in ops/. */
export const isFragile = (path) => /[\\%\p{Cc}]|\/\//u.test(path) || encodeURIComponent(path).length > MAX_URL_PATH;
