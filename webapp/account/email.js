// The e-mail address of an account, and the link that is sent to it when the password is forgotten.

import { el } from '../shared/dom.js';
import { button, emailField, field, form, openDialog, submit } from '../shared/forms.js';
import { drive, send, withMessages } from '../shared/http.js';
import { pageCard } from '../shared/parts.js';
import { LOCKED_OUT } from '../shared/session.js';

export function forgottenPasswordForm() {
  const step = el('div', { class: 'stack' });
  step.append(
    form([emailField('E-mail address of your account', { required: true, autocomplete: 'email' })], [
      submit('Send link'),
    ], async ({ email }) => {
      await send('POST', drive('password-link/mail'), { Email: email }).catch(withMessages({ 429: LOCKED_OUT }));
      step.replaceChildren(el('p', { role: 'status' }, `If an account has the address ${email}, a link is on its way. `
        + 'It works for a day. If nothing arrives, look into your spam folder, or ask your administrator.'));
    }),
  );
  return pageCard('Forgot your password?', 'You get an e-mail with a link to choose a new one.', step,
    el('p', { class: 'note' }, el('a', { href: '#' }, 'Back to signing in')));
}

/** The part of the view Security. */
export async function emailSection(session, reload) {
  const { Email, HasPassword } = await send('GET', drive('account'));
  const use = session.SendsMail ? 'to sign in, and to get a link if you forget your password' : 'to sign in';
  return HasPassword
    && el('section', { class: 'part' },
      el('div', { class: 'head' },
        el('div', {}, el('h2', {}, 'E-mail address'),
          el('p', {}, Email ? `You can use ${Email} ${use}.` : `You have none. You could use it ${use}.`)),
        button(Email ? 'Change address' : 'Add address', () => changeEmail(Email, reload))));
}

function changeEmail(old, reload) {
  const dialog = openDialog('E-mail address');
  dialog.show(
    form([
      emailField('Address', { value: old, autocomplete: 'email' }, old && 'Leave it empty to remove the address.'),
      field('Your password', { name: 'password', type: 'password', required: true, autocomplete: 'current-password' }),
    ], [button('Cancel', dialog.close), submit('Save')], async ({ email, password }) => {
      await send('PUT', drive('account/email'), { Email: email || null, Password: password })
        .catch(withMessages({ 403: 'That is not your password. Try again.', 429: LOCKED_OUT }));
      dialog.close();
      await reload();
    }),
  );
}
