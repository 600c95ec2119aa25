// The e-mail address of an account, and the link that is sent to it when the password is forgotten.

import { el } from '../shared/dom.js';
import { button, cancelButton, currentPasswordField, emailField, form, openDialog, submit } from '../shared/forms.js';
import { drive, send, withMessages } from '../shared/http.js';
import { t } from '../shared/language.js';
import { pageCard, section, sectionHead } from '../shared/parts.js';
import { LOCKED_OUT } from '../shared/session.js';

export function forgottenPasswordForm() {
  const step = el('div', { class: 'stack' });
  step.append(
    form([emailField(t('E-mail address of your account'), { required: true, autocomplete: 'email' })], [
      submit(t('Send link')),
    ], async ({ email }) => {
      await send('POST', drive('password-link/mail'), { Email: email }).catch(withMessages({ 429: LOCKED_OUT }));
      step.replaceChildren(
        el('p', { role: 'status' }, t('If an account has the address {email}, a link is on its way. '
          + 'It works for a day. If nothing arrives, look into your spam folder, or ask your administrator.', {
          email,
        })),
      );
    }),
  );
  return pageCard(t('Forgot your password?'), t('You get an e-mail with a link to choose a new one.'), step,
    el('p', { class: 'note' }, el('a', { href: '#' }, t('Back to signing in'))));
}

/** The part of the view "Account and password". */
export async function emailSection(session, reload) {
  const { Email, HasPassword } = await send('GET', drive('account'));
  return HasPassword
    && section(
      sectionHead(t('E-mail address'), useOf(Email, session.SendsMail),
        button(Email ? t('Change address') : t('Add address'), () => changeEmail(Email, reload))),
    );
}

function useOf(email, sendsMail) {
  if (!email) {
    return sendsMail
      ? t('You have none. You could use it to sign in, and to get a link if you forget your password.')
      : t('You have none. You could use it to sign in.');
  }
  return sendsMail
    ? t('You can use {email} to sign in, and to get a link if you forget your password.', { email })
    : t('You can use {email} to sign in.', { email });
}

function changeEmail(old, reload) {
  const dialog = openDialog(t('E-mail address'));
  dialog.show(
    form([
      emailField(t('Address'), { value: old, autocomplete: 'email' },
        old && t('Leave it empty to remove the address.')),
      currentPasswordField(t('Your password')),
    ], [cancelButton(dialog), submit(t('Save'))], async ({ email, password }) => {
      await send('PUT', drive('account/email'), { Email: email || null, Password: password })
        .catch(withMessages({ 403: t('That is not your password. Try again.'), 429: LOCKED_OUT }));
      dialog.close();
      await reload();
    }),
  );
}
