// Whether e-mail works. The mail server itself is a setting of each server.

import { emailField, form, submit } from '../../../shared/forms.js';
import { exactTime, sentence } from '../../../shared/format.js';
import * as api from '../../api.js';
import { card, el, facts, intro } from '../../dom.js';

const EXAMPLE = `APIDRIVE_URL=https://drive.example.org
APIDRIVE_SMTP_URL=smtps://drive%40example.org@mail.example.org:465
APIDRIVE_SMTP_PASSWORD_FILE=/etc/apidrive/smtp-password
APIDRIVE_SMTP_FROM=drive@example.org`;

/** Whether the last e-mail has failed. */
const isFailing = ({ Failure, SentAt }) =>
  Failure !== null && (SentAt === null || new Date(Failure.At) > new Date(SentAt));

export const mail = {
  title: 'E-mail',
  help: 'docs/administer/email.html',
  async show(view, tools) {
    const status = await api.get('mail');
    view.replaceChildren(
      intro('With a mail server, the drive sends invitations, links for forgotten passwords, and news of shares.'),
      ...(status.Server ? [serverCard(status), testCard(tools)] : [setUpCard()]),
    );
  },
};

const setUpCard = () =>
  card('No mail server is set',
    el('p', {}, 'Everything works without one: you copy the links of invitations and resets, and send them yourself. '
      + 'To send e-mail, give these settings to all servers and restart them:'),
    el('pre', { tabindex: 0 }, el('code', {}, EXAMPLE)),
    el('p', {}, el('a', { href: '../docs/administer/email.html' }, 'More about e-mail')));

function serverCard(status) {
  const { Server, From, Url, SentAt, Failure } = status;
  return card(isFailing(status) ? 'The last e-mail was not sent' : 'Mail server', facts([
    ['Server', Server],
    ['Sender', From],
    ['Links begin with', Url],
    ['Last e-mail sent', SentAt ? exactTime(SentAt) : 'None yet'],
    ['Last failure', Failure && `${exactTime(Failure.At)}, to ${Failure.To}: ${sentence(Failure.Reason)}`],
  ]));
}

function testCard({ notify, reload }) {
  return card('Send a test',
    form([emailField('To', { required: true, class: 'address', autocomplete: 'email' })], [submit('Send test e-mail')],
      async ({ email }) => {
        const { Failure } = await api.post('mail/test', { To: email });
        await reload();
        notify(Failure
          ? `The e-mail was not sent: ${sentence(Failure)}`
          : `The mail server has accepted the e-mail to ${email}. Check that it arrives.`, Failure ? 'bad' : '');
      }));
}
