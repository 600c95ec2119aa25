// The forms that start a session. Each calls `done` when the browser is signed in.

import { driveName } from '../shared/brand.js';
import { el } from '../shared/dom.js';
import { VERBATIM, codeField, currentPasswordField, emailField, field, form, nameField, newPasswordField, option,
  submit } from '../shared/forms.js';
import { CodeNeeded, drive, withMessages, send } from '../shared/http.js';
import { rich, t } from '../shared/language.js';
import { pageCard } from '../shared/parts.js';
import { signIn, startSession } from '../shared/session.js';
import { loadSignOn, signOnForm } from '../shared/sign-on.js';
import { rememberPlace, returnAddress } from './provider-trip.js';
import { NEW_PASSWORD } from './views/new-password.js';

const linkTo = (href) => (...text) => el('a', { href }, text);

export async function signInForm(session, done, isForDevice) {
  const [providers, { Oidc, Ldap, IsOnlyWayIn }] = await Promise.all([
    send('GET', drive('storage/providers')),
    loadSignOn(),
  ]);
  const others = [
    (!IsOnlyWayIn || Ldap) && passwordForm(done, Oidc ? '' : 'primary'),
    !IsOnlyWayIn && providers.length > 0 && providerLinks(providers),
    !IsOnlyWayIn && el('p', { class: 'note' }, help(session)),
  ].filter(Boolean);
  return pageCard(t('heading|Sign in'), isForDevice
    ? t('An app asks for access to your files. Sign in, then decide.')
    : t('Keep files private, and share them with people or by link.'),
    ...(Oidc
      ? [
        signOnForm(t('Sign in with {provider}', { provider: Oidc })),
        others.length > 0
        && el('details', {}, el('summary', {}, t('Sign in with a password')), el('div', { class: 'stack' }, others)),
      ]
      : others));
}

/** The field for the code appears when the server asks for it. */
function passwordForm(done, kind) {
  const stay = option(t('Stay signed in'), { type: 'checkbox', name: 'stay' },
    t('For 30 days. Not on a shared computer.'));
  const askForCode = () => {
    const label = codeField();
    stay.before(label);
    label.control.focus();
  };
  return form([
    field(t('Name or e-mail address'), { name: 'name', required: true, ...VERBATIM, autocomplete: 'username' }),
    currentPasswordField(t('Password')),
    stay,
  ], [submit(t('Sign in'), kind)], (values) =>
    signIn(values.name, values.password, values.code, 'stay' in values)
      .then(done,
        (failure) => (failure instanceof CodeNeeded && !('code' in values) ? askForCode() : Promise.reject(failure))));
}

/** After a provider has been asked, the browser comes back to this address. */
function providerLinks(providers) {
  const query = new URLSearchParams({ next: returnAddress() });
  return el('div', { class: 'providers' }, el('p', {}, t('Or sign in with')),
    providers.map(({ Name, Url }) =>
      el('a', { class: 'button', href: `${Url}?${query}`, click: rememberPlace }, Name)
    ));
}

/** Explains why a cloud account could not be connected, or did not sign the visitor in. */
export function providerFailure(reason, isSignedIn) {
  const reasons = new Map(Object.entries({
    denied: t('The provider did not give access to the account.'),
    forbidden: isSignedIn
      ? t('You may not add storage for these files. Ask an administrator.')
      : t(
        'No account here signs in with this cloud account. Sign in with your password, then connect it under Storage.',
      ),
    malformed: [
      t('The attempt took too long, or began in another browser.'),
      ...isSignedIn
        ? []
        : [t('If you already have an account with this e-mail address, sign in with your password first.')],
    ].join(' '),
    unauthenticated: t('Sign in at this address first, then connect the account.'),
    second_factor: t('This account needs a second factor, so a cloud account cannot sign in. Use your password.'),
    sign_in_again: t('Your sign-in is more than ten minutes old. Add the storage again, and confirm that it is you.'),
    not_found: t('This provider or group is not available.'),
    store_check_failed: t('A test file could not be stored in the cloud account. Is it full?'),
    store_unavailable: t('The provider did not answer, or did not grant all the access that is needed.'),
  }));
  return pageCard(isSignedIn ? t('The account was not connected') : t('You are not signed in'),
    reasons.get(reason) ?? t('Try again later.'),
    el('a', { class: 'button', href: isSignedIn ? '#storage' : '#' },
      isSignedIn ? t('Back to Storage') : t('Sign in')));
}

function help({ IsAdministrator, SendsMail, Registration }) {
  if (IsAdministrator) {
    return rich('You administer this server without an account. <a>Create one on the admin page</a>.', {
      a: linkTo('../admin/#people'),
    });
  }
  const register = rich('New here? <a>Create an account</a>.', { a: linkTo('#register') });
  if (SendsMail) {
    return [
      linkTo('#forgot')(t('Forgot your password?')),
      el('br'),
      ...Registration ? register : [t('No account yet? Ask your administrator.')],
    ];
  }
  return Registration
    ? [...register, ' ', t('If you forgot your password, ask your administrator for a link.')]
    : t('No account yet, or forgot your password? Ask your administrator for a link.');
}

export function registrationForm(done) {
  /** @param {Record<string, string>} values */
  const register = ({ name, displayName, email, password }) =>
    startSession('registration', {
      Name: name,
      DisplayName: displayName.trim() || undefined,
      Email: email || undefined,
      Password: password,
    })
      .catch(withMessages({ 409: !email && t('This name is taken. Choose another one.') })).then(done);
  return pageCard(t('Create an account'), t('Your files are private until you share them.'),
    form([
      field(t('Full name (optional)'), { name: 'displayName', autocomplete: 'name' }),
      nameField(t('Name for signing in'), { autocomplete: 'username', pattern: '[a-z0-9][a-z0-9._\\-]*' }),
      newPasswordField(t('Password')),
      emailField(t('E-mail address (optional)'), { autocomplete: 'email' }),
    ], [submit(t('Create account'))], register),
    el('p', { class: 'note' }, rich('Have an account already? <a>Sign in</a>.', { a: linkTo('#') })));
}

/** The form of an invitation, or of a link that resets a password. `done` gets the fragment of the next view. */
export async function passwordLinkForm(token, done) {
  let link;
  try {
    link = await send('POST', drive('password-link/check'), { Token: token });
  } catch (failure) {
    if (failure.status !== 401) {
      throw failure;
    }
    return pageCard(t('This link has ended'),
      t('It was used already, or it is too old. Ask your administrator for a new one.'),
      el('a', { class: 'button', href: '#' }, t('Sign in')));
  }
  const [title, text] = link.IsInvitation
    ? [t('Welcome to {drive}', { drive: driveName }), t('Choose a password, and your account is ready.')]
    : [
      t('Choose a new password'),
      t('This signs you out in other browsers. Your devices, keys and links keep working.'),
    ];
  return pageCard(title, text,
    form([
      field(t('Name for signing in'), { readonly: true, value: link.Name, autocomplete: 'username' }),
      newPasswordField(t('Password')),
      link.NeedsCode && codeField(t('Or one of your recovery codes. If you have neither, ask your administrator.')),
    ], [submit(t('Save and sign in'))],
      ({ password, code }) =>
        startSession('password-link', { Token: token, Password: password, Code: code })
          .catch(withMessages({ 401: t('This link has ended. Ask your administrator for a new one.') }))
          .then(() => done(link.IsInvitation ? '' : NEW_PASSWORD))));
}
