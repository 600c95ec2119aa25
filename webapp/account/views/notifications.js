// Which e-mails the person wants.

import { el } from '../../shared/dom.js';
import { form, option, submit } from '../../shared/forms.js';
import { drive, send } from '../../shared/http.js';
import { head } from '../../shared/parts.js';

const CHOICE = drive('account/notifications');

/** @type {import('../main.js').View} */
export const notifications = {
  title: 'Notifications',
  icon: 'bell',
  async build() {
    const choice = await send('GET', CHOICE);
    const saved = el('p', { role: 'status', class: 'soft' });
    const checkbox = (name, label) =>
      option(label, { type: 'checkbox', name, checked: choice[name], change: () => saved.replaceChildren() });
    return [
      head('Notifications', 'A bell on the Files page shows new shares, and the files that your links collect.'),
      el('section', { class: 'card stack' }, el('h2', {}, 'E-mail'), el('p', { class: 'soft' }, delivery(choice)),
        form([
          el('fieldset', {}, el('legend', {}, 'Send me an e-mail when'),
            checkbox('MailsShares',
              'Something is shared with me or my groups, or links stop in a group that I manage'),
            checkbox('MailsFiles', 'Files arrive through one of my links')),
        ], [submit('Save'), saved], async (values) => {
          await send('PUT', CHOICE, { MailsShares: 'MailsShares' in values, MailsFiles: 'MailsFiles' in values });
          saved.textContent = 'Saved.';
        })),
    ];
  },
};

function delivery({ HasMailServer, Email }) {
  if (!HasMailServer) {
    return 'This drive sends no e-mail at present, because it has no mail server.';
  }
  return Email
    ? `E-mails go to ${Email}. Each sums up what is new, and you get at most six a day.`
    : 'You get no e-mail at present, because your account has no address. Add one under Security.';
}
