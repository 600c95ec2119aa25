// The dialog that asks for a new sign-in before a step that gives lasting control. The page below it stays as it is.

import { el } from './dom.js';
import { sentence } from './format.js';
import { button, cancelButton, codeField, currentPasswordField, form, openDialog, submit } from './forms.js';
import { CodeNeeded, drive, send, withMessages } from './http.js';
import { t } from './language.js';
import { LOCKED_OUT, loadSession } from './session.js';
import { loadSignOn, prepareConfirmation } from './sign-on.js';

/** Resolves when the person has confirmed who they are. Throws if they cancel, or cannot do it here. */
export async function confirmSignIn() {
  const { Account } = await loadSession();
  if (Account === null) {
    throw new Error(t('For this step, sign in with your account, or open a link from “apidrive admin-link”.'));
  }
  const [{ HasPassword }, { Oidc, OwnProvider, IsOnlyWayIn }] = await Promise.all([
    send('GET', drive('account')),
    loadSignOn(),
  ]);
  const usesProvider = Oidc !== null && OwnProvider !== 'ldap'; // an account with a password can be linked too
  const usesPassword = (HasPassword && !IsOnlyWayIn) || OwnProvider === 'ldap';
  if (!usesProvider && !usesPassword) {
    throw new Error(t('This step needs a recent sign-in. Sign out and in again, then repeat it.'));
  }
  const dialog = openDialog(t('Confirm that it is you'));
  let isConfirmed = false;
  const done = () => {
    isConfirmed = true;
    dialog.close();
  };
  dialog.show(
    el('p', {}, t('This step gives lasting access, so please sign in once more. It then goes on, and you are '
      + 'not asked again for ten minutes.')),
    usesProvider && await providerButton(Oidc, dialog, done).catch(({ message }) => el('p', {}, sentence(message))),
    usesPassword && passwordForm(Account, dialog, done),
  );
  await dialog.closed;
  if (!isConfirmed) {
    throw new Error(t('This step was not done, because you did not confirm that it is you.'));
  }
}

/** The field for the code appears when the server asks for it. */
function passwordForm(account, dialog, done) {
  const password = currentPasswordField(t('Password of {account}', { account }));
  const askForCode = () => {
    const label = codeField();
    password.after(label);
    label.control.focus();
  };
  const forPasswordManagers = el('input', { hidden: true, readonly: true, autocomplete: 'username', value: account });
  return form([forPasswordManagers, password], [cancelButton(dialog), submit(t('Confirm'))],
    (values) =>
      send('POST', drive('account/recent-sign-in'), { Password: values.password, Code: values.code })
        .catch(withMessages({ 401: t('That is not your password. Try again.'), 429: !values.code && LOCKED_OUT }))
        .then(done, (
          failure,
        ) => (failure instanceof CodeNeeded && !('code' in values) ? askForCode() : Promise.reject(failure))));
}

async function providerButton(name, dialog, done) {
  const error = el('p', { class: 'error', role: 'alert' });
  const { url, stop } = await prepareConfirmation(done, ({ message }) => error.replaceChildren(sentence(message)));
  dialog.closed.then(stop);
  return el('div', { class: 'stack' }, error, button(t('Sign in with {name}', { name }), () => window.open(url)));
}
