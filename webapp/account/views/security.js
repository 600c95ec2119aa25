// The password, second factor and e-mail address of the account, and where it is signed in.

import { browserName } from '../../shared/devices.js';
import { el } from '../../shared/dom.js';
import { button, cancelButton, confirmAction, currentPasswordField, form, newPasswordField, openDialog,
  submit } from '../../shared/forms.js';
import { drive, withMessages, send } from '../../shared/http.js';
import { iconTile } from '../../shared/icons.js';
import { t } from '../../shared/language.js';
import { head, row, section, sectionHead } from '../../shared/parts.js';
import { offerUndo, undoIcon } from '../../shared/rewind/offers.js';
import { LOCKED_OUT, signIn } from '../../shared/session.js';
import { date, ipAddress } from '../../shared/format.js';
import { loadSignOn } from '../../shared/sign-on.js';
import { emailSection } from '../email.js';
import { factorSection } from '../second-factor.js';
import { providerSection } from '../sign-on.js';
import { NEW_PASSWORD, afterNewPassword } from './new-password.js';
import { usedText } from './revocation.js';

const SESSIONS = drive('account/sessions');

/** @type {import('../main.js').View} */
export const security = {
  title: t('Account and password'),
  icon: 'lock',
  async build({ session, reload }) {
    if (location.hash === NEW_PASSWORD) {
      return afterNewPassword(session, reload);
    }
    const [sessions, factor, email, signOn] = await Promise.all([
      send('GET', SESSIONS),
      factorSection(reload),
      emailSection(session, reload),
      loadSignOn(),
    ]);
    sessions.sort((one, other) => other.IsCurrent - one.IsCurrent);
    return [
      head(t('Account and password'), t('You sign in as {name}.', { name: session.Account })),
      signOn.OwnProvider
        ? providerSection(signOn)
        : section(
          sectionHead(t('Password'), t('A new password signs you out in other browsers.'),
            button(t('Change password'), () => changePassword(session))),
        ),
      factor,
      email,
      section(
        sectionHead(t('Where you are signed in'),
          t('If you do not recognise one of these, sign it out and change your password.')),
        el('ul', { class: 'rows' }, sessions.map((one) => sessionRow(one, reload))),
      ),
    ];
  },
};

function changePassword(session) {
  const dialog = openDialog(t('Change password'));
  dialog.show(form([
    // for password managers
    el('input', { hidden: true, readonly: true, autocomplete: 'username', value: session.Account }),
    currentPasswordField(t('Current password'), 'old'),
    newPasswordField(t('New password')),
    el('p', { class: 'soft' }, t('If you have a second factor, you then sign in again with the new password.')),
  ], [cancelButton(dialog), submit(t('Save password'))], async ({ old, password }) => {
    await send('PUT', drive('account/password'), { OldPassword: old, Password: password })
      .catch(withMessages({ 403: t('That is not your password. Try again.'), 429: LOCKED_OUT }));
    // This session has ended too. If the sign-in fails, or needs a code, the page shows its form.
    await signIn(session.Account, password).catch(() => {});
    dialog.close();
    location.hash = NEW_PASSWORD;
  }));
}

function sessionRow({ Id, Client, UserAgent, CreatedAt, UsedAt, IsCurrent }, reload) {
  const name = browserName(UserAgent ?? '');
  const end = () =>
    confirmAction(t('Sign out {name}?', { name }), t('It must then sign in again.'), t('Sign out'),
      () => send('DELETE', `${SESSIONS}/${Id}`).then(reload).then(() => offerUndo(Id, name)));
  return row({
    tile: iconTile('screen'),
    name: [name, ' ', IsCurrent && el('span', { class: 'badge good' }, t('This browser'))],
    about: [ipAddress(Client), t('since {date}', { date: date(CreatedAt) }), usedText(UsedAt ?? CreatedAt)]
      .join(' · '),
  }, undoIcon(Id, name), !IsCurrent && button(t('Sign out'), end, '', name));
}
