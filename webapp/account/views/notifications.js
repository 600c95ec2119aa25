// Which e-mails the person wants, and which devices and keys raise alerts.

import { el } from '../../shared/dom.js';
import { form, option, submit } from '../../shared/forms.js';
import { drive, send } from '../../shared/http.js';
import { t } from '../../shared/language.js';
import { head } from '../../shared/parts.js';
import { CREDENTIALS, createdText } from './revocation.js';

const CHOICE = drive('account/notifications');

/** @type {import('../main.js').View} */
export const notifications = {
  title: t('Notifications'),
  icon: 'bell',
  async build() {
    const [choice, credentials] = await Promise.all([send('GET', CHOICE), send('GET', CREDENTIALS)]);
    const saved = el('p', { role: 'status', class: 'soft' });
    const checkbox = (name, label) =>
      option(label, { type: 'checkbox', name, checked: choice[name], change: () => saved.replaceChildren() });
    return [
      head(t('Notifications'),
        t('A bell on the Files page shows alerts, new shares, and the files that your links collect.')),
      el('section', { class: 'card stack' }, el('h2', {}, t('E-mail')), el('p', { class: 'soft' }, delivery(choice)),
        form([
          el('fieldset', {}, el('legend', {}, t('Send me an e-mail when')),
            checkbox('MailsShares',
              t('Something is shared with me or my groups, or links stop in a group that I manage')),
            checkbox('MailsFiles', t('Files arrive through one of my links'))),
        ], [submit(t('Save')), saved], async (values) => {
          await send('PUT', CHOICE, { MailsShares: 'MailsShares' in values, MailsFiles: 'MailsFiles' in values });
          saved.textContent = t('Saved.');
        })),
      credentials.length > 0 && alerts(credentials, new Set(choice.Muted)),
    ];
  },
};

/** @param {Set<string>} muted */
function alerts(credentials, muted) {
  const saved = el('p', { role: 'status', class: 'soft' });
  const checkbox = ({ Id, Name, CreatedAt }) =>
    option(el('bdi', {}, Name), {
      type: 'checkbox',
      name: Id,
      checked: !muted.has(Id),
      change: () => saved.replaceChildren(),
    }, createdText(CreatedAt));
  return el('section', { class: 'card stack alerts' }, el('h2', {}, t('Alerts')),
    el('p', { class: 'soft' }, t('When a device or key overwrites or deletes more than 50 files in ten minutes, you, '
      + 'the managers and the administrators get an alert. Turn it off for a program that does so every day.')),
    form([el('fieldset', {}, el('legend', {}, t('Raise alerts for')), credentials.map(checkbox))], [
      submit(t('Save alerts'), ''),
      saved,
    ], async (values) => {
      for (const { Id } of credentials.filter((one) => one.Id in values === muted.has(one.Id))) {
        await send(Id in values ? 'DELETE' : 'PUT', `${CHOICE}/muted/${Id}`);
        muted[Id in values ? 'delete' : 'add'](Id);
      }
      saved.textContent = t('Saved.');
    }));
}

function delivery({ HasMailServer, Email }) {
  if (!HasMailServer) {
    return t('This drive sends no e-mail at present, because it has no mail server.');
  }
  return Email
    ? t('E-mails go to {email}. Each sums up what is new, and you get at most six a day, apart from alerts.', {
      email: Email,
    })
    : t('You get no e-mail at present, because your account has no address. Add one under “Account and password”.');
}
