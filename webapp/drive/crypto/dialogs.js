// The dialogs for encrypted spaces. Each function resolves when its dialog is closed.

import { driveName } from '../../shared/brand.js';
import { displayName } from '../../shared/display-names.js';
import { el } from '../../shared/dom.js';
import { VERBATIM, button, cancelButton, field, form, openDialog, option, submit } from '../../shared/forms.js';
import { faceTile } from '../../shared/icons.js';
import { t } from '../../shared/language.js';
import { row } from '../../shared/parts.js';
import { fingerprint, newRecoveryKey } from './account-key.js';
import * as keyring from './keyring.js';
import { fromBase64 } from './sealer.js';

const MIN_PASSWORD_LENGTH = 12; // the server can try passwords without any limit
const LOSS = t('No administrator can reset your encryption password. If you lose both the password and your recovery '
  + 'key, your encrypted files are lost forever.');

const paragraph = (text) => el('p', {}, text);
const warning = (text) => el('p', { class: 'notice' }, text);
const passwordField = () =>
  field(t('Encryption password'), { name: 'encryption', type: 'password', required: true, autocomplete: 'off' });
const newPasswordFields = () => [
  field(t('New encryption password'), {
    name: 'first',
    type: 'password',
    required: true,
    minlength: MIN_PASSWORD_LENGTH,
    autocomplete: 'new-password',
  },
    t('At least {count} characters. Not the password with which you sign in: the server sees that one.', {
      count: MIN_PASSWORD_LENGTH,
    })),
  field(t('Repeat the password'), { name: 'second', type: 'password', required: true, autocomplete: 'new-password' }),
];

/** Shows a recovery key or a fingerprint; lines break only between its groups. */
export const code = (text) =>
  el('code', { class: 'key-text' }, text.split(/(?<=[ -])/)
    .flatMap((group) => [group, el('wbr')]));

/** Explains what encryption means, and then encrypts an empty space. */
export function askToEncrypt(space, title, account) {
  const dialog = openDialog(t('Encrypt “{name}”', { name: title }));
  const start = async () => {
    await keyring.startEncryption(space);
    dialog.close();
  };
  const about = [
    paragraph(t('Your browser then encrypts all names and contents here before it sends them. The server '
      + 'still sees sizes, times and how folders are nested.')),
    paragraph(t('Links, sharing of single files, search, thumbnails, WebDAV and S3 will not work here.')),
    warning(LOSS),
  ];
  if (!keyring.isSupported) {
    dialog.show(paragraph(t('Browsers can encrypt only on a page that comes over https or from localhost. Open this '
      + 'page over https, or use the command apidrive.')),
      el('div', { class: 'buttons' }, button(t('Close'), dialog.close)));
  } else if (keyring.hasKeyPair()) {
    dialog.show(
      form([...about, passwordField()], [cancelButton(dialog), submit(t('Encrypt'))],
        ({ encryption }) => keyring.unlock(encryption).then(start)),
    );
  } else {
    showNewPassword(dialog, about, account, start);
  }
  return dialog.closed;
}

/** Creates the key pair of an account that has joined an encrypted group. */
export function askForFirstPassword(account) {
  const dialog = openDialog(t('Set up encryption'));
  showNewPassword(dialog, [warning(LOSS)], account, dialog.close);
  return dialog.closed;
}

export function askToUnlock() {
  const dialog = openDialog(t('Unlock encrypted files'));
  const showRecovery = () =>
    dialog.show(
      form([
        paragraph(t('With your recovery key you can choose a new password.')),
        field(t('Recovery key'), { name: 'recovery', required: true, placeholder: 'RK-', ...VERBATIM }),
        ...newPasswordFields(),
      ], [cancelButton(dialog), submit(t('Set password'))],
        (values) => keyring.recover(values.recovery, confirmed(values)).then(dialog.close)),
    );
  dialog.show(
    form([passwordField()], [button(t('Use recovery key'), showRecovery, 'quiet'), submit(t('Unlock'))],
      ({ encryption }) => keyring.unlock(encryption).then(dialog.close)),
  );
  return dialog.closed;
}

export function askToAccept(space) {
  const { sender, fingerprint: expected } = keyring.offerOf(space);
  const dialog = openDialog(t('Accept the key from {name}', { name: displayName(sender) }));
  dialog.show(
    comparison(dialog, displayName(sender), expected, t('Accept key'), () => keyring.accept(space).then(dialog.close)),
  );
  return dialog.closed;
}

/** Shows the keys of an open space. `isEmpty` offers to stop its encryption. */
export async function showKeys(space, isEmpty) {
  const [own, members] = await Promise.all([keyring.ownFingerprint(), keyring.members(space)]);
  const dialog = openDialog(t('Encryption'));
  const showGive = async (member) =>
    dialog.show(
      comparison(dialog, displayName(member.Name), await fingerprint(fromBase64(member.PublicKey)), t('Give key'),
        async () => {
          await keyring.give(space, member);
          showOverview(
            t('{name} can now accept the key, and needs your fingerprint for that.', {
              name: displayName(member.Name),
            }),
          );
        }, t('You cannot take the key back.')),
    );
  const showChange = () =>
    dialog.show(
      form([paragraph(t('Your recovery key stays the same.')), ...newPasswordFields()], [
        cancelButton(dialog),
        submit(t('Change password')),
      ],
        (values) =>
          keyring.changePassword(confirmed(values)).then(() => showOverview(t('Your password is changed.')))),
    );
  const showStop = () =>
    dialog.show(
      form([paragraph(t('The server can read what you store here from now on.'))], [
        cancelButton(dialog),
        submit(t('Stop encrypting'), 'danger'),
      ], () => keyring.stopEncryption(space).then(dialog.close)),
    );
  const memberRow = (member) =>
    row({ tile: faceTile(displayName(member.Name)), name: displayName(member.Name), about: statusOf(member) },
      member.PublicKey && !member.HasKey
        && button(t('Give key'), () => showGive(member), '', displayName(member.Name)));
  const showOverview = (news) =>
    dialog.show(news && el('p', { role: 'status' }, news),
      el('div', { class: 'key-part' }, el('h3', {}, t('Your fingerprint')), code(own),
        el('small', {}, t('It is no secret. Others compare it when you exchange a key with them.'))),
      members.length > 1
        && el('div', { class: 'key-part' }, el('h3', {}, t('Members')),
          el('ul', { class: 'rows' }, members.map(memberRow))),
      el('div', { class: 'buttons' }, isEmpty && button(t('Stop encrypting'), showStop, 'quiet'),
        button(t('Change password'), showChange), button(t('Lock'), () => location.reload())));
  showOverview();
  return dialog.closed;
}

/** Asks for a first password, and shows the recovery key. Stores nothing until the user has kept that key. */
function showNewPassword(dialog, about, account, then) {
  const recoveryKey = newRecoveryKey();
  const sheet = el('div', { class: 'key-part recovery' },
    el('h3', {}, t('Recovery key of {account} at {host}', { account, host: location.host })), code(recoveryKey),
    el('small', {}, t('It opens your encrypted files in {drive} if you forget your encryption password. Keep it '
      + 'secret, and away from this computer.', { drive: driveName })));
  let isCreated = false;
  const showRecoveryKey = (password) =>
    dialog.show(
      form([
        paragraph(t('Print this key or write it down now. It is not shown again.')),
        sheet,
        option(t('I have printed it or written it down'), { type: 'checkbox', name: 'kept', required: true }),
      ], [button(t('Print'), () => print()), submit(t('Finish'))], async () => {
        if (!isCreated) {
          await keyring.createKeyPair(password, recoveryKey);
          isCreated = true;
        }
        await then();
      }),
    );
  dialog.show(
    form([...about, ...newPasswordFields()], [cancelButton(dialog), submit(t('Continue'))],
      (values) => showRecoveryKey(confirmed(values))),
  );
}

/** Public keys come from the server, so only people can confirm them. */
function comparison(dialog, name, expected, label, act, more = '') {
  return form([
    paragraph([
      t('Ask {name} for their fingerprint, in person or by phone. If it differs from this one, stop: '
        + 'the key is not theirs.', { name }),
      more,
    ].join(' ')),
    code(expected),
    option(t('{name} told me this same fingerprint', { name }), {
      type: 'checkbox',
      name: 'compared',
      required: true,
    }),
  ], [cancelButton(dialog), submit(label)], act);
}

function statusOf({ PublicKey, HasKey }) {
  if (HasKey) {
    return t('Has the key');
  }
  return PublicKey ? t('Needs the key, or has yet to accept it') : t('Has not chosen an encryption password yet');
}

/** @param {Record<string, string>} values */
function confirmed({ first, second }) {
  if (first !== second) {
    throw new Error(t('The two passwords differ. Type them again.'));
  }
  return first;
}
