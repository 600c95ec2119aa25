// What still opens the account after it has got a new password.

import { el } from '../../shared/dom.js';
import { date } from '../../shared/format.js';
import { confirmAction, form, submit } from '../../shared/forms.js';
import { send } from '../../shared/http.js';
import { rich, t } from '../../shared/language.js';
import { allEntries } from '../../shared/paging.js';
import { head } from '../../shared/parts.js';
import { credentialTitle } from '../../shared/security-check-entries.js';
import { removeEntries } from '../../shared/security-check.js';
import { tickList } from '../../shared/ticks.js';
import { emailSection } from '../email.js';
import { factorSection } from '../second-factor.js';
import { CREDENTIALS, createdText, usedText } from './revocation.js';

/** The URL fragment of this page. */
export const NEW_PASSWORD = '#security/new-password';

export async function afterNewPassword(session, reload) {
  const [credentials, stores, factor, email] = await Promise.all([
    send('GET', CREDENTIALS),
    allEntries('review', { kind: 'store' }),
    factorSection(reload),
    emailSection(session, reload),
  ]);
  const items = [
    ...credentials.map(credentialItem),
    ...stores.filter(({ Space, Details }) => Space === session.Account && Details.AllowsSignIn).map(cloudItem),
  ];
  return [
    head(t('Your password is changed'),
      t('Your other browsers are signed out. Your devices, keys and links keep working.'),
      el('a', { class: 'button primary', href: '../drive/' }, t('Go to your files'))),
    el('section', { class: 'card stack' }, el('h2', {}, t('Could another person have known your old password?')),
      el('p', {}, rich('Then end what you do not recognise on this page, and <a>check your links and shares</a>. '
        + 'Otherwise there is nothing to do.', { a: (...text) => el('a', { href: '#security-check' }, text) })),
      items.length > 0 ? endingForm(items, reload) : el('p', { class: 'soft' }, t('You have no devices or keys.'))),
    factor,
    email,
  ];
}

const credentialItem = ({ Id, Kind, Name, IsDevice, CreatedAt, UsedAt }) => ({
  label: credentialTitle(IsDevice ? 'device' : Kind, Name),
  hints: [`${createdText(CreatedAt)} · ${usedText(UsedAt)}`],
  end: () => send('DELETE', `${CREDENTIALS}/${Id}`),
});

const cloudItem = ({ Id, Name, CreatedAt }) => ({
  label: t('Cloud account “{name}”', { name: Name }),
  hints: [t('Connected {date} · ending it moves the files there to your other storage', { date: date(CreatedAt) })],
  async end() {
    const [failure] = await removeEntries([Id]);
    if (failure) {
      throw new Error(t('“{name}” could not be removed.', { name: Name }));
    }
  },
});

function endingForm(items, reload) {
  const { element, ticked } = tickList(t('These open your account without the password'), items);
  return form([element], [submit(t('End selected'), 'danger')], () => {
    const left = ticked();
    if (left.length === 0) {
      throw new Error(t('Tick what you want to end.'));
    }
    confirmAction(
      t('{count, plural, one {End # way to sign in?} other {End # ways to sign in?}}', { count: left.length }),
      t('You cannot undo this.'),
      t('End'),
      () => endAll(left).finally(reload),
    );
  });
}

/** Takes each ended item out of `left`, so that a second attempt goes on where the first has failed. */
async function endAll(left) {
  while (left.length > 0) {
    await left[0].end();
    left.shift();
  }
}
