// The dialogs that let a person in: invitations, reset links, and the removal of a lost second factor.

import { cancelButton, confirmAction, doneButton, emailField, field, form, linkField, nameField, openDialog, option,
  submit } from '../../../shared/forms.js';
import { sentence, until } from '../../../shared/format.js';
import * as api from '../../api.js';
import { el } from '../../dom.js';
import { claimQuestion } from './claim.js';

export const displayNameField = (value) =>
  field('Full name (optional)', { name: 'displayName', autocomplete: 'off', value });

export const administratorOption = (attributes) =>
  option('Administrator', { type: 'checkbox', name: 'administrator', ...attributes },
    'Manages people and servers, and can open all files.');

export const sendsMail = async () => (await api.get('mail')).Server !== null;

export async function invite({ reload }) {
  const [claim, SendsMail] = await Promise.all([claimQuestion(false), sendsMail()]);
  const dialog = openDialog('Invite a person');
  const createPerson = creator(claim);
  dialog.show(
    form([
      displayNameField(),
      nameField('Name for signing in'),
      emailField('E-mail address (optional)', {}, SendsMail
        ? 'The invitation is sent there.'
        : 'No mail server is set, so you get a link to send yourself.'),
      administratorOption({}),
      ...claim.fields,
    ], [cancelButton(dialog), submit('Create invitation')], async (values) => {
      showLink(dialog, await createPerson(values, { IsAdministrator: 'administrator' in values, SendsMail }));
      await reload();
    }),
  );
}

/** Creates an administrator's account, and goes to the page that sets its password. */
export async function createOwnAccount() {
  const claim = await claimQuestion(true);
  const dialog = openDialog('Create your account');
  const createPerson = creator(claim);
  dialog.show(
    form([
      displayNameField(),
      nameField('Name for signing in'),
      emailField('E-mail address (optional)'),
      ...claim.fields,
    ], [cancelButton(dialog), submit('Next: choose a password')], async (values) => {
      const { Url } = await createPerson(values, { IsAdministrator: true });
      location.assign(`../account/${new URL(Url).hash}`);
    }),
  );
}

/** Returns a function that creates one person and returns the invitation. After a failure, it goes on from there. */
function creator(claim) {
  let invitation;
  return async (values, more) => {
    invitation ??= await createAccount(values, { ...more, Policy: claim.policy(values) });
    await claim.finish(values);
    return invitation;
  };
}

export const createAccount = ({ name, displayName, email }, more) =>
  api.post('accounts', {
    Name: name,
    DisplayName: displayName.trim() || undefined,
    Email: email || undefined,
    ...more,
  });

export async function resetPassword(account, { reload }) {
  const { Name, Email, HasPassword } = account;
  const isInvitation = !HasPassword && Email !== null;
  const SendsMail = isInvitation && await sendsMail();
  const dialog = openDialog(HasPassword ? 'Reset password' : 'Invite again');
  dialog.show(
    form([
      el('p', {}, `${account.DisplayName} chooses a password with a link. `,
        HasPassword && 'Devices, keys and links keep working. If an intruder may be using the account, lock it.'),
      account.HasSecondFactor && el('p', {}, 'The link asks for the second factor. If that is lost too, remove it.'),
      isInvitation
      && option(SendsMail ? `Send it to ${Email}` : `Keep the address ${Email}`, {
        type: 'checkbox',
        name: 'address',
        checked: true,
      }, 'Check that this is the address of the right person.'),
    ], [cancelButton(dialog), submit('Create link')], async ({ address }) => {
      showLink(dialog, await (address
        ? api.post(`accounts/${Name}/invitation`, { Email, SendsMail })
        : api.post(`accounts/${Name}/password-link`)));
      await reload();
    }),
  );
}

export function removeFactor({ Name, DisplayName }, { reload, notify }) {
  confirmAction(`Remove the second factor of ${DisplayName}?`,
    `${DisplayName} is signed out everywhere, and the password alone then signs in. Make sure that it is really `
      + `${DisplayName} who asks for this. If an intruder may know the password, lock the account instead.`, 'Remove',
    async () => {
      await api.remove(`second-factor/${Name}`);
      await reload();
      notify(`The second factor of ${DisplayName} is removed.`);
    });
}

/** Shows a new password link in `dialog`. */
export function showLink(dialog, { Name, Url, EndsAt, SentTo, MailFailure }) {
  if (Url === null) {
    dialog.show(el('p', {}, `${Name} gets no link: the password is on the LDAP server.`), doneButton(dialog));
    return;
  }
  dialog.show(MailFailure && el('p', { class: 'error' }, `The e-mail was not sent: ${sentence(MailFailure)}`),
    el('p', {}, SentTo
      ? `The invitation is sent to ${SentTo}. You can also pass on its link yourself. `
      : `Send this link to ${Name}, who chooses a password with it. `,
      `It works once, ${until(EndsAt)}, and is not shown again.`), linkField('Link', Url, SentTo ? '' : 'primary'),
    doneButton(dialog, SentTo ? 'primary' : ''));
}
