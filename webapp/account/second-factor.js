// Sets up a second factor: in a dialog of the account page, or as the only page of a person who must have one.

import { driveName } from '../shared/brand.js';
import { el } from '../shared/dom.js';
import { button, cancelButton, codeField, copyButton, currentPasswordField, form, openDialog, option,
  submit } from '../shared/forms.js';
import { date } from '../shared/format.js';
import { drive, send, withMessages } from '../shared/http.js';
import { t } from '../shared/language.js';
import { pageCard, section, sectionHead } from '../shared/parts.js';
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
  return pageCard(t('Set up a second factor'), t('This drive asks for a code from your phone each time you sign in.'),
    steps);
}

/** The part of the view "Account and password"; nothing for a person who signs in only at a provider. */
export async function factorSection(reload) {
  const { CreatedAt, RecoveryCodesLeft, IsAvailable } = await send('GET', FACTOR);
  const left = t('{count, plural, one {# recovery code is left.} other {# recovery codes are left.}}', {
    count: RecoveryCodesLeft,
  });
  const text = CreatedAt
    ? [
      t('On since {date}.', { date: date(CreatedAt) }),
      ' ',
      RecoveryCodesLeft > FEW_CODES ? left : el('b', {}, left, ' ', t('Get new ones.')),
    ]
    : t('A code from your phone protects your account if your password is stolen.');
  return (IsAvailable || CreatedAt)
    && section(sectionHead(t('Second factor'), text,
      CreatedAt
        ? el('div', { class: 'buttons' }, button(t('New recovery codes'), () => renewCodes(reload)),
          button(t('Remove'), () => remove(reload), '', t('Second factor')))
        : button(t('Set up'), () => setUpInDialog(reload), '', t('Second factor'))));
}

function setUpInDialog(reload) {
  const dialog = openDialog(t('Set up a second factor'));
  dialog.closed.then(reload);
  return setUp(dialog.show, dialog.close);
}

/** A sign-in of the last minutes replaces the password. */
async function setUp(show, done) {
  const begin = async (body) => askForFirstCode(await send('POST', FACTOR, body), show, done);
  await begin({}).catch(() =>
    show(
      form([currentPasswordField(t('Your password'))], [submit(t('Next'))],
        ({ password }) =>
          begin({ Password: password }).catch(withMessages({ 403: t('That is not your password. Try again.') }))),
    )
  );
}

function askForFirstCode(key, show, done) {
  show(
    el('p', {}, t('Scan this with an authenticator app, such as Aegis, Google Authenticator or a password manager.')),
    qrFigure(key, t('QR code for your authenticator app'), ''),
    el('div', { class: 'line' },
      el('div', { class: 'labelled' }, t('Or type this key into the app'),
        el('span', { class: 'factor-key', translate: 'no' }, key.Secret.replace(/.{4}(?!$)/g, '$& '))),
      copyButton(t('Copy'), key.Secret, '', t('Key'))),
    form([codeField(t('Six digits. Your other browsers are signed out; app passwords and access keys keep working.'))],
      [submit(t('Turn on'))], async ({ code }) => showCodes(await send('PUT', FACTOR, { Code: code }), show, done)),
  );
}

function showCodes({ RecoveryCodes }, show, done) {
  const title = t('Recovery codes for {drive} at {host}. Each works once.', { drive: driveName, host: location.host });
  const text = `${title}\n\n${RecoveryCodes.join('\n')}\n`;
  const download = () =>
    el('a', {
      href: URL.createObjectURL(new Blob([text], { type: 'text/plain' })),
      download: `${t('recovery-codes')}.txt`,
    }).click();
  show(el('p', {}, t('If you lose your phone, each of these recovery codes signs you in once, with your password. '
    + 'Keep them in a safe place. They are not shown again.')),
    el('ul', { class: 'recovery-codes', 'aria-label': t('Recovery codes') },
      RecoveryCodes.map((code) => el('li', {}, code))),
    form([option(t('I have saved these codes'), { type: 'checkbox', name: 'saved', required: true })], [
      copyButton(t('Copy'), text, '', t('Recovery codes')),
      button(t('Download'), download),
      submit(t('Done')),
    ], done));
}

function renewCodes(reload) {
  const dialog = openDialog(t('New recovery codes'));
  dialog.closed.then(reload);
  dialog.show(
    form([el('p', {}, t('Your earlier recovery codes stop working.')), codeField()], [
      cancelButton(dialog),
      submit(t('Get new codes')),
    ],
      async ({ code }) =>
        showCodes(await send('POST', `${FACTOR}/recovery-codes`, { Code: code }), dialog.show, dialog.close)),
  );
}

function remove(reload) {
  const dialog = openDialog(t('Remove your second factor?'));
  dialog.show(
    form([
      el('p', {}, t('Your password alone then signs you in. For a new phone, remove the factor and set it up again.')),
      codeField(),
    ], [cancelButton(dialog), submit(t('Remove'), 'danger')], async ({ code }) => {
      await send('POST', `${FACTOR}/removal`, { Code: code });
      dialog.close();
      await reload();
    }),
  );
}
