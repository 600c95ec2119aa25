// What still opens the account after it has got a new password.

import { el } from '../../shared/dom.js';
import { date, plural } from '../../shared/format.js';
import { confirmAction, form, submit } from '../../shared/forms.js';
import { send } from '../../shared/http.js';
import { allEntries } from '../../shared/paging.js';
import { head } from '../../shared/parts.js';
import { credentialTitle } from '../../shared/review-entries.js';
import { removeEntries } from '../../shared/review.js';
import { tickList } from '../../shared/ticks.js';
import { emailSection } from '../email.js';
import { factorSection } from '../second-factor.js';
import { CREDENTIALS } from './revocation.js';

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
    head('Your password is changed', 'Your other browsers are signed out. Your devices, keys and links keep working.',
      el('a', { class: 'button primary', href: '../drive/' }, 'Go to your files')),
    el('section', { class: 'card stack' }, el('h2', {}, 'Could another person have known your old password?'),
      el('p', {}, 'Then end what you do not recognize on this page, and ',
        el('a', { href: '#review' }, 'review your links and shares'), '. Otherwise there is nothing to do.'),
      items.length > 0 ? endingForm(items, reload) : el('p', { class: 'soft' }, 'You have no devices or keys.')),
    factor,
    email,
  ];
}

const credentialItem = ({ Id, Kind, Name, IsDevice, CreatedAt, UsedAt }) => ({
  label: credentialTitle(IsDevice ? 'device' : Kind, Name),
  hints: [`Created ${date(CreatedAt)} · ${UsedAt ? `last used ${date(UsedAt)}` : 'never used'}`],
  end: () => send('DELETE', `${CREDENTIALS}/${Id}`),
});

const cloudItem = ({ Id, Name, CreatedAt }) => ({
  label: `Cloud account “${Name}”`,
  hints: [`Connected ${date(CreatedAt)} · ending it moves the files there to your other storage`],
  async end() {
    const [failure] = await removeEntries([Id]);
    if (failure) {
      throw new Error(failure.Detail);
    }
  },
});

function endingForm(items, reload) {
  const { element, ticked } = tickList('These open your account without the password', items);
  return form([element], [submit('End selected', 'danger')], () => {
    const left = ticked();
    if (left.length === 0) {
      throw new Error('Tick what you want to end.');
    }
    confirmAction(`End ${plural(left.length, 'way')} to sign in?`, 'You cannot undo this.', 'End',
      () => endAll(left).finally(reload));
  });
}

/** Takes each ended item out of `left`, so that a second attempt goes on where the first has failed. */
async function endAll(left) {
  while (left.length > 0) {
    await left[0].end();
    left.shift();
  }
}
