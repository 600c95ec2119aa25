// The parts of the account page for people who sign in through their company's provider.

import { el } from '../shared/dom.js';
import { sentence } from '../shared/format.js';
import { button, doneButton, form, openDialog, submit } from '../shared/forms.js';
import { drive, send } from '../shared/http.js';
import { pageCard } from '../shared/parts.js';
import { signOut } from '../shared/session.js';
import { goToProvider, signOnForm } from '../shared/sign-on.js';

/** Says why the provider's answer has signed nobody in. `place` is the page that asked. */
export const signOnFailure = ({ message }, place) => pageCard('You are not signed in', sentence(message),
  signOnForm('Try again', place), el('p', { class: 'note' }, el('a', { href: '#' }, 'Back to the sign-in page')));

/** The part of the view Security that stands in place of the password. */
export function providerSection({ Oidc, Ldap, OwnProvider }, session, reload) {
  const name = (OwnProvider === 'oidc' ? Oidc : Ldap) ?? 'your company';
  const signInAgain = () => (OwnProvider === 'oidc' ? goToProvider() : signOut().then(reload));
  return el('section', { class: 'part' }, el('div', { class: 'head' },
    el('div', {}, el('h2', {}, 'Password'), el('p', {}, `You sign in with ${name}. Change your password there.`)),
    button('End everything else', () => endEverything(name, session, signInAgain, reload))));
}

/** The server refuses this unless the sign-in was in the last minutes. */
function endEverything(name, { IsAdministrator }, signInAgain, reload) {
  const dialog = openDialog('End everything else?');
  const askForSignIn = () => dialog.show(form([el('p', {}, 'Sign in again, then click “End everything else” again.')],
    [button('Cancel', dialog.close), submit('Sign in again')], () => signInAgain().then(dialog.close)));
  dialog.show(form([
    el('p', {}, `Choose this if an intruder may have used your account. First change your password at ${name}.`),
    el('p', {}, 'Your other sessions, devices, app passwords, tokens and access keys stop working. Links, shares and '
      + 'storage are suspended until you have reviewed them.'),
    IsAdministrator && el('p', {}, 'So are the administrators that you appointed. If you have changed single sign-on, '
      + 'nobody can use it until you keep it in the review, so do that before you sign out.'),
  ], [button('Cancel', dialog.close), submit('End everything else', 'danger')], () =>
    send('POST', drive('sign-on/reset')).then(async () => {
      await reload();
      dialog.show(el('p', { role: 'status' }, 'Only this browser is still signed in.'),
        doneButton(dialog, 'primary'));
    }, (failure) => (failure.status === 403 ? askForSignIn() : Promise.reject(failure)))));
}
