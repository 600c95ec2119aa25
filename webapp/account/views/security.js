// The password, second factor and e-mail address of the account, and where it is signed in.

import { el } from '../../shared/dom.js';
import {
  button, confirmAction, doneButton, field, form, newPasswordField, openDialog, option, submit,
} from '../../shared/forms.js';
import { drive, withMessages, send } from '../../shared/http.js';
import { iconTile } from '../../shared/icons.js';
import { head, row } from '../../shared/parts.js';
import { LOCKED_OUT, signIn } from '../../shared/session.js';
import { date } from '../../shared/format.js';
import { loadSignOn } from '../../shared/sign-on.js';
import { emailSection } from '../email.js';
import { factorSection } from '../second-factor.js';
import { providerSection } from '../sign-on.js';

const SESSIONS = drive('account/sessions');
// The first match counts: the User-Agent of Edge also names Chrome and Safari, that of Android also Linux.
const BROWSERS = { Edg: 'Edge', Firefox: 'Firefox', Chrome: 'Chrome', Safari: 'Safari' };
const SYSTEMS = { Android: 'Android', iPhone: 'iPhone', iPad: 'iPad', Windows: 'Windows', Macintosh: 'macOS',
  Linux: 'Linux' };

export const security = {
  title: 'Security',
  icon: 'lock',
  async build({ session, reload }) {
    const [sessions, factor, email, signOn] =
      await Promise.all([send('GET', SESSIONS), factorSection(reload), emailSection(session, reload), loadSignOn()]);
    sessions.sort((one, other) => other.IsCurrent - one.IsCurrent);
    return [head('Security', `You sign in as ${session.Account}.`),
      signOn.OwnProvider ? providerSection(signOn, session, reload) : el('section', { class: 'part' },
        el('div', { class: 'head' },
          el('div', {}, el('h2', {}, 'Password'), el('p', {}, 'A new password signs you out everywhere else.')),
          button('Change password', () => changePassword(session, reload)))),
      factor, email,
      el('section', { class: 'part' }, el('div', { class: 'head' },
        el('div', {}, el('h2', {}, 'Where you are signed in'),
          el('p', {}, 'If you do not recognize one of these, change your password and end everything else.'))),
      el('ul', { class: 'rows' }, sessions.map((one) => sessionRow(one, reload))))];
  },
};

function changePassword(session, reload) {
  const dialog = openDialog('Change password');
  dialog.show(form([
    // for password managers
    el('input', { hidden: true, readonly: true, autocomplete: 'username', value: session.Account }),
    field('Current password', { name: 'old', type: 'password', required: true, autocomplete: 'current-password' }),
    newPasswordField('New password'),
    option('End everything else', { type: 'checkbox', name: 'ends' },
      'Choose this if an intruder may have used your account. App passwords, tokens and access keys stop working. '
      + `Links, shares${session.IsAdministrator ? ', the administrators that you appointed,' : ''} and storage are `
      + 'suspended until you have reviewed them.'),
  ], [button('Cancel', dialog.close), submit('Save password')], async ({ old, password, ends }) => {
    await send('PUT', drive('account/password'), { OldPassword: old, Password: password, EndsEverythingElse: !!ends })
      .catch(withMessages({ 403: 'That is not your current password. Try again.', 429: LOCKED_OUT }));
    // This session has ended too. If the sign-in fails, or needs a code, the page shows its form.
    await signIn(session.Account, password).catch(() => {});
    await reload();
    dialog.show(el('p', { role: 'status' },
      `Your password is changed. App passwords, tokens and access keys ${ends ? 'no longer' : 'still'} work.`),
      doneButton(dialog, 'primary'));
  }));
}

function sessionRow({ Id, Client, UserAgent, CreatedAt, UsedAt, IsCurrent }, reload) {
  const name = device(UserAgent ?? '');
  const end = () => confirmAction(`Sign out ${name}?`, 'It must then sign in again.', 'Sign out',
    () => send('DELETE', `${SESSIONS}/${Id}`).then(reload));
  return row({ tile: iconTile('screen'), name,
    about: `${Client} · since ${date(CreatedAt)} · last used ${date(UsedAt ?? CreatedAt)}` },
    IsCurrent ? el('span', { class: 'badge good' }, 'This browser') : button('Sign out', end, '', name));
}

function device(agent) {
  const find = (names) => names[Object.keys(names).find((word) => agent.includes(word))];
  return [find(BROWSERS), find(SYSTEMS)].filter(Boolean).join(' on ') || agent || 'Unknown program';
}
