// The forms that start a session. Each calls `done` when the browser is signed in.

import { el } from '../shared/dom.js';
import { VERBATIM, codeField, emailField, field, form, nameField, newPasswordField, option,
  submit } from '../shared/forms.js';
import { CodeNeeded, drive, withMessages, send } from '../shared/http.js';
import { pageCard } from '../shared/parts.js';
import { signIn, startSession } from '../shared/session.js';
import { loadSignOn, signOnForm } from '../shared/sign-on.js';
import { rememberPlace, returnAddress } from './provider-trip.js';
import { NEW_PASSWORD } from './views/new-password.js';

const ASK_AGAIN = 'Ask your administrator for a new one.';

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
  return pageCard('Sign in', isForDevice
    ? 'An app asks for access to your files. Sign in, then decide.'
    : 'Keep files private, and share them with people or by link.',
    ...(Oidc
      ? [
        signOnForm(`Sign in with ${Oidc}`),
        others.length > 0
        && el('details', {}, el('summary', {}, 'Sign in with a password'), el('div', { class: 'stack' }, others)),
      ]
      : others));
}

/** The field for the code appears when the server asks for it. */
function passwordForm(done, kind) {
  const stay = option('Stay signed in', { type: 'checkbox', name: 'stay' }, 'For 30 days. Not on a shared computer.');
  const askForCode = () => {
    const label = codeField();
    stay.before(label);
    label.control.focus();
  };
  return form([
    field('Name or e-mail address', { name: 'name', required: true, ...VERBATIM, autocomplete: 'username' }),
    field('Password', { name: 'password', type: 'password', required: true, autocomplete: 'current-password' }),
    stay,
  ], [submit('Sign in', kind)], (values) =>
    signIn(values.name, values.password, values.code, 'stay' in values)
      .then(done,
        (failure) => (failure instanceof CodeNeeded && !('code' in values) ? askForCode() : Promise.reject(failure))));
}

/** After a provider has been asked, the browser comes back to this address. */
function providerLinks(providers) {
  const query = new URLSearchParams({ next: returnAddress() });
  return el('div', { class: 'providers' }, el('p', {}, 'Or sign in with'),
    providers.map(({ Name, Url }) =>
      el('a', { class: 'button', href: `${Url}?${query}`, click: rememberPlace }, Name)
    ));
}

/** Explains why a cloud account could not be connected, or did not sign the visitor in. */
export function providerFailure(reason, isSignedIn) {
  const reasons = new Map(Object.entries({
    denied: 'The provider did not give access to the account.',
    forbidden: isSignedIn
      ? 'You may not add storage to this space. Ask an administrator.'
      : 'No account here signs in with this cloud account. Sign in with your password, then connect it under Storage.',
    malformed: `The attempt took too long, or began in another browser.${
      isSignedIn
        ? ''
        : ' If you already have an account with this e-mail address, sign in with your password first.'
    }`,
    unauthenticated: 'Sign in at this address first, then connect the account.',
    second_factor: 'This account needs a second factor, so a cloud account cannot sign in. Use your password.',
    sign_in_again: 'Your sign-in is more than ten minutes old. Add the storage again, and confirm that it is you.',
    not_found: 'This provider or space is not available.',
    store_check_failed: 'A test file could not be stored in the cloud account. Is it full?',
    store_unavailable: 'The provider did not answer, or did not grant all the access that is needed.',
  }));
  return pageCard(isSignedIn ? 'The account was not connected' : 'You are not signed in',
    reasons.get(reason) ?? 'Try again later.',
    el('a', { class: 'button', href: isSignedIn ? '#storage' : '#' }, isSignedIn ? 'Back to Storage' : 'Sign in'));
}

function help(session) {
  if (session.IsAdministrator) {
    return [
      'You administer this server without an account. ',
      el('a', { href: '../admin/#people' }, 'Create one under People'),
      '.',
    ];
  }
  if (session.SendsMail) {
    return [
      el('a', { href: '#forgot' }, 'Forgot your password?'),
      ' ',
      ...(session.Registration
        ? ['New here? ', el('a', { href: '#register' }, 'Create an account'), '.']
        : ['No account yet? Ask your administrator.']),
    ];
  }
  return session.Registration
    ? [
      'New here? ',
      el('a', { href: '#register' }, 'Create an account'),
      '. If you forgot your password, ask your administrator for a link.',
    ]
    : 'No account yet, or forgot your password? Ask your administrator for a link.';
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
      .catch(withMessages({ 409: !email && 'This name is taken. Choose another one.' })).then(done);
  return pageCard('Create an account', 'You get a private space for your files.',
    form([
      field('Full name (optional)', { name: 'displayName', autocomplete: 'name' }),
      nameField('Name for signing in', { autocomplete: 'username', pattern: '[a-z0-9][a-z0-9._\\-]*' }),
      newPasswordField('Password'),
      emailField('E-mail address (optional)', { autocomplete: 'email' }),
    ], [submit('Create account')], register),
    el('p', { class: 'note' }, 'Have an account already? ', el('a', { href: '#' }, 'Sign in'), '.'));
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
    return pageCard('This link has ended', `It was used already, or it is too old. ${ASK_AGAIN}`,
      el('a', { class: 'button', href: '#' }, 'Sign in'));
  }
  const [title, text] = link.IsInvitation
    ? ['Welcome to API Drive', 'Choose a password, and your account is ready.']
    : ['Choose a new password', 'This signs you out in other browsers. Your devices, keys and links keep working.'];
  return pageCard(title, text,
    form([
      field('Name for signing in', { readonly: true, value: link.Name, autocomplete: 'username' }),
      newPasswordField('Password'),
      link.NeedsCode && codeField('Or one of your recovery codes. If you have neither, ask your administrator.'),
    ], [submit('Save and sign in')],
      ({ password, code }) =>
        startSession('password-link', { Token: token, Password: password, Code: code })
          .catch(withMessages({ 401: `This link has ended. ${ASK_AGAIN}` }))
          .then(() => done(link.IsInvitation ? '' : NEW_PASSWORD))));
}
