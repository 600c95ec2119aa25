// Sets up a second factor: in a dialog of the view Security, or as the only page of a person who must have one.

import { copyWithFeedback } from '../shared/copy.js';
import { el } from '../shared/dom.js';
import { button, codeField, field, form, openDialog, option, submit } from '../shared/forms.js';
import { date } from '../shared/format.js';
import { drive, send, withMessages } from '../shared/http.js';
import { pageCard } from '../shared/parts.js';
import { qrFigure } from '../shared/qr.js';

const FACTOR = drive('account/second-factor');
const FEW_CODES = 3;

/** The page of a session that can do nothing else. */
export async function requiredFactor(done) {
  const steps = el('div', { class: 'stack' });
  await setUp((...children) => {
    steps.replaceChildren(...children);
    steps.querySelector('input').focus();
  }, done);
  return pageCard('Set up a second factor', 'This drive asks for a code from your phone each time you sign in.',
    steps);
}

/** The part of the view Security; nothing for a person who signs in only at a provider. */
export async function factorSection(reload) {
  const { CreatedAt, RecoveryCodesLeft, IsAvailable } = await send('GET', FACTOR);
  const left = `${RecoveryCodesLeft} recovery ${RecoveryCodesLeft === 1 ? 'code is' : 'codes are'} left.`;
  const text = CreatedAt
    ? [`On since ${date(CreatedAt)}. `, RecoveryCodesLeft > FEW_CODES ? left : el('b', {}, `${left} Get new ones.`)]
    : 'A code from your phone protects your account if your password is stolen.';
  return (IsAvailable || CreatedAt)
    && el('section', { class: 'part' },
      el('div', { class: 'head' }, el('div', {}, el('h2', {}, 'Second factor'), el('p', {}, text)),
        CreatedAt
          ? el('div', { class: 'factor-actions' }, button('New recovery codes', () => renewCodes(reload)),
            button('Remove', () => remove(reload), '', 'second factor'))
          : button('Set up', () => setUpInDialog(reload), '', 'second factor')));
}

function setUpInDialog(reload) {
  const dialog = openDialog('Set up a second factor');
  dialog.closed.then(reload);
  return setUp(dialog.show, dialog.close);
}

/** A sign-in of the last minutes replaces the password. */
async function setUp(show, done) {
  const begin = async (body) => askForFirstCode(await send('POST', FACTOR, body), show, done);
  await begin({}).catch(() =>
    show(
      form([
        field('Your password', {
          name: 'password',
          type: 'password',
          required: true,
          autocomplete: 'current-password',
        }),
      ], [submit('Next')],
        ({ password }) =>
          begin({ Password: password }).catch(withMessages({ 403: 'That is not your password. Try again.' }))),
    )
  );
}

function askForFirstCode(key, show, done) {
  show(el('p', {}, 'Scan this with an authenticator app, such as Aegis, Google Authenticator or a password manager.'),
    qrFigure(key, 'QR code for your authenticator app', ''),
    el('div', { class: 'line' },
      el('div', { class: 'labelled' }, 'Or type this key into the app',
        el('span', { class: 'factor-key' }, key.Secret.replace(/.{4}(?!$)/g, '$& '))),
      button('Copy', ({ currentTarget }) => copyWithFeedback(currentTarget, key.Secret), '', 'key')),
    form([codeField('Six digits. Your other browsers are signed out; app passwords and access keys keep working.')], [
      submit('Turn on'),
    ], async ({ code }) => showCodes(await send('PUT', FACTOR, { Code: code }), show, done)));
}

function showCodes({ RecoveryCodes }, show, done) {
  const text = `Recovery codes for API Drive at ${location.host}. Each works once.\n\n${RecoveryCodes.join('\n')}\n`;
  const download = () =>
    el('a', {
      href: URL.createObjectURL(new Blob([text], { type: 'text/plain' })),
      download: 'api-drive-recovery-codes.txt',
    }).click();
  show(el('p', {}, 'If you lose your phone, each of these recovery codes signs you in once, with your password. '
    + 'Keep them in a safe place. They are not shown again.'),
    el('ul', { class: 'recovery-codes', 'aria-label': 'Recovery codes' },
      RecoveryCodes.map((code) => el('li', {}, code))),
    form([option('I have saved these codes', { type: 'checkbox', name: 'saved', required: true })], [
      button('Copy', ({ currentTarget }) => copyWithFeedback(currentTarget, text), '', 'recovery codes'),
      button('Download', download),
      submit('Done'),
    ], done));
}

function renewCodes(reload) {
  const dialog = openDialog('New recovery codes');
  dialog.closed.then(reload);
  dialog.show(
    form([el('p', {}, 'Your earlier recovery codes stop working.'), codeField()], [
      button('Cancel', dialog.close),
      submit('Get new codes'),
    ],
      async ({ code }) =>
        showCodes(await send('POST', `${FACTOR}/recovery-codes`, { Code: code }), dialog.show, dialog.close)),
  );
}

function remove(reload) {
  const dialog = openDialog('Remove your second factor?');
  dialog.show(
    form([
      el('p', {}, 'Your password alone then signs you in. For a new phone, remove the factor and set it up again.'),
      codeField(),
    ], [button('Cancel', dialog.close), submit('Remove', 'danger')], async ({ code }) => {
      await send('POST', `${FACTOR}/removal`, { Code: code });
      dialog.close();
      await reload();
    }),
  );
}
