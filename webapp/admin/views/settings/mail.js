// The mail server, and whether e-mail works.

import { VERBATIM, button, cancelButton, confirmAction, emailField, field, form, inputOf, openDialog, select,
  submit } from '../../../shared/forms.js';
import { exactTime, sentence } from '../../../shared/format.js';
import * as api from '../../api.js';
import { card, el, facts, intro } from '../../dom.js';

const PORTS = { smtps: '465', smtp: '587' };
const SMTP_URL = /^(smtps?):\/\/(?:(.*)@)?(.*):(\d+)$/;

/** Whether the last e-mail has failed. */
const isFailing = ({ Failure, SentAt }) =>
  Failure !== null && (SentAt === null || new Date(Failure.At) > new Date(SentAt));

export const mail = {
  title: 'E-mail',
  help: 'docs/administer/email.html',
  async show(view, tools) {
    const status = await api.get('mail');
    view.replaceChildren(
      intro('With a mail server, the drive sends invitations, links, and news of shares.'),
      ...(status.Server ? [serverCard(status, tools), testCard(tools)] : [setUpCard(status, tools)]),
    );
  },
};

const setUpCard = (status, tools) =>
  card('No mail server is set',
    el('div', { class: 'stack' },
      el('p', {},
        'Everything works without one: you copy the links of invitations and resets, and send them yourself.'),
      el('div', { class: 'buttons' }, button('Set up e-mail', () => openServerDialog(status, tools), 'primary'))));

function serverCard(status, tools) {
  const { Server, From, Url, SentAt, Failure, IsFixed } = status;
  const remove = () =>
    confirmAction('Remove the mail server?', 'The drive then sends no e-mail, also not for forgotten passwords.',
      'Remove', () => api.remove('mail').then(tools.reload));
  return card(isFailing(status) ? 'The last e-mail was not sent' : 'Mail server', el('div', { class: 'stack' },
    facts([
      ['Server', Server],
      ['Sender', From],
      ['Links begin with', Url],
      ['Last e-mail sent', SentAt ? exactTime(SentAt) : 'None yet'],
      ['Last failure', Failure && `${exactTime(Failure.At)}, to ${Failure.To}: ${sentence(Failure.Reason)}`],
    ]), IsFixed
    ? el('p', { class: 'hint' }, 'The setting APIDRIVE_SMTP_URL of this server decides this. To choose the mail '
      + 'server here, remove that setting from all servers.')
    : el('div', { class: 'buttons' }, button('Change', () => openServerDialog(status, tools)),
      button('Remove', remove))));
}

function openServerDialog({ SmtpUrl, From }, { notify, reload }) {
  const [, scheme = 'smtps', user = '', host, port = PORTS.smtps] = SMTP_URL.exec(SmtpUrl ?? '') ?? [];
  const dialog = openDialog('Mail server');
  const encryption = select('Encryption', 'scheme', [['smtps', 'TLS'], ['smtp', 'STARTTLS']]);
  const settings = form([
    field('Server', { name: 'host', required: true, value: host, placeholder: 'mail.example.org', ...VERBATIM }),
    el('div', { class: 'columns' }, encryption,
      field('Port', { name: 'port', type: 'number', required: true, min: 1, max: 65535, value: port })),
    field('User name', { name: 'user', value: decodeURIComponent(user), ...VERBATIM },
      'Leave it empty if the server needs no sign-in.'),
    field('Password', {
      name: 'secret',
      type: 'password',
      autocomplete: 'new-password',
      placeholder: user && 'Unchanged',
    }),
    emailField('Sender', { name: 'from', required: true, value: From, placeholder: 'drive@example.org' }),
  ], [cancelButton(dialog), submit('Save')], async (values) => {
    const userInfo = values.user && `${encodeURIComponent(values.user)}@`;
    await api.put('mail', {
      SmtpUrl: `${values.scheme}://${userInfo}${values.host.trim()}:${values.port}`,
      Password: values.secret || undefined,
      From: values.from,
    });
    dialog.close();
    await reload();
    notify('The mail server is saved. Send a test to see that it works.');
  });
  encryption.control.value = scheme;
  encryption.control.addEventListener('change', () => {
    inputOf(settings, 'port').value = PORTS[encryption.control.value];
  });
  dialog.show(settings);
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
