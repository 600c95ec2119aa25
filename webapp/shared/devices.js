// What the account page and the admin page both say about a person's devices and browsers.

import { confirmAction } from './forms.js';
import { t } from './language.js';

// The first match counts: the User-Agent of Edge also names Chrome and Safari, that of Android also Linux.
const BROWSERS = { Edg: 'Edge', Firefox: 'Firefox', Chrome: 'Chrome', Safari: 'Safari' };
const SYSTEMS = {
  Android: 'Android',
  iPhone: 'iPhone',
  iPad: 'iPad',
  Windows: 'Windows',
  Macintosh: 'macOS',
  Linux: 'Linux',
};

/** A short name for a User-Agent, such as “Firefox on Linux”. */
export function browserName(agent) {
  const find = (names) => names[Object.keys(names).find((word) => agent.includes(word))];
  const [browser, system] = [find(BROWSERS), find(SYSTEMS)];
  return browser && system
    ? t('{browser} on {system}', { browser, system })
    : browser || system || agent || t('Unknown program');
}

/** The name of a device or key in the log of reads, which has the User-Agent for a browser. */
export const readerName = (name) => (name?.startsWith('Mozilla/') ? browserName(name) : name || t('Unknown program'));

/** Asks before `wipe` disconnects the device with this name, and has its app erase the files. */
export const confirmWipe = (name, wipe) =>
  confirmAction(t('Disconnect and erase “{name}”?', { name }),
    t('It loses its access now. The next time that its app is online, the app erases the synced files, including '
      + 'changes that it has not uploaded. The files on the drive stay.'), t('Disconnect and erase'), wipe);
