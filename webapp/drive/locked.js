// What stands in place of the files while an encrypted space is not open, and the buttons for encryption.

import { displayName } from '../shared/display-names.js';
import { el } from '../shared/dom.js';
import { button, confirmAction } from '../shared/forms.js';
import { t } from '../shared/language.js';
import { toastFailure } from '../shared/toast.js';
import { account, titleOf } from './account.js';
import { reloadView } from './reload.js';
import { askForFirstPassword, askToAccept, askToEncrypt, askToUnlock, code, showKeys } from './crypto/dialogs.js';
import { forget, offerOf, ownFingerprint, stateOf } from './crypto/keyring.js';

const reload = () => reloadView(); // the result of a step is no key
const step = (label, act) => button(label, () => Promise.resolve(act()).then(reload), 'primary');

/** For each state of a space: the heading, the text, and the next step. */
const STATES = {
  locked: () => [
    t('These files are encrypted'),
    t('Unlock them with your encryption password. They stay unlocked until '
      + 'you reload or close this page.'),
    step(t('Unlock'), askToUnlock),
  ],
  unsupported: () => [
    t('Encrypted files need https'),
    t('Browsers can decrypt only on a page that comes over https or '
      + 'from localhost. Open this page over https, or use the command apidrive.'),
    el('span'),
  ],
  needsPassword: () => [
    t('These files are encrypted'),
    t('First choose an encryption password. Then a member can give you '
      + 'the key.'),
    step(t('Choose a password'), () => askForFirstPassword(account.name)),
  ],
  waiting: async () => [
    t('You do not have the key yet'),
    t('Ask a member to open these files and choose “Encryption”. '
      + 'Tell them this fingerprint, in person or by phone.'),
    await withFingerprint(step(t('Check again'), () => {})),
  ],
  offered: async (space) => [
    t('{name} gave you the key', { name: displayName(offerOf(space).sender) }),
    t('Check {name}’s fingerprint before you use the key. Your own fingerprint is:', {
      name: displayName(offerOf(space).sender),
    }),
    await withFingerprint(step(t('Compare fingerprint'), () => askToAccept(space))),
  ],
  keyChanged: (space) => [
    t('The encryption here has changed'),
    t('These files were encrypted. Now the server reports '
      + 'another key, or none. Ask the members whether one of them did this. Until then, nothing is sent.'),
    button(t('I know of this change'),
      () =>
        confirmAction(t('Accept this change?'), t('If no member made this change, the '
          + 'server can read what you store here.'), t('Accept change'), () => {
          forget(space);
          reload();
        })),
  ],
};

/** Returns the view of an encrypted space that is not open; null for any other space. */
export async function lockedView(Space) {
  const content = await STATES[stateOf(Space)]?.(Space);
  content?.[2].setAttribute('data-space', Space); // the page keeps an element that looks unchanged, with its listener
  return content
    ? {
      title: titleOf({ Space, Path: '' }),
      lockedSpace: Space,
      items: [],
      column: {},
      empty: ['lock', content[0], content[1]],
      nextStep: content[2],
    }
    : null;
}

export const encrypt = (folder) => askToEncrypt(folder.Space, titleOf(folder), account.name).then(reload);

export const openKeys = (folder, isEmpty) =>
  showKeys(folder.Space, isEmpty)
    .then(reload, toastFailure);

const withFingerprint = async (next) =>
  el('div', { class: 'key-part' }, code(await ownFingerprint()), el('div', {}, next));
