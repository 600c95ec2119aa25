// The dialogs that let a person in: invitations, reset links, and the removal of a lost second factor.

import {
  button, confirmAction, doneButton, emailField, field, form, linkField, nameField, openDialog, option, submit,
} from '../../../shared/forms.js';
import { sentence, until } from '../../../shared/format.js';
import * as api from '../../api.js';
import { el } from '../../dom.js';
import { claimQuestion } from './claim.js';

export const ALSO_LOCKED = 'For a present or former administrator, this can also lock people whose accounts were '
  + 'reset or linked to single sign-on in the last 30 days. The audit log names them.';

export const displayNameField = (value) =>
  field('Full name (optional)', { name: 'displayName', autocomplete: 'off', value });

export const administratorOption = (attributes) =>
  option('Administrator', { type: 'checkbox', name: 'administrator', ...attributes },
    'Manages people and servers, and can open all files.');

const newAccountsOption = (label) => option(label, { type: 'checkbox', name: 'newAccounts' },
  'Locks the accounts and suspends the group memberships that came through this administrator in the last 30 days, '
  + 'except yours. Accounts that were enabled are disabled again. Real colleagues then need a new link, and you must '
  + 'restore their memberships.');

const lockAccount = (name, includesNew) =>
  api.post(`accounts/${encodeURIComponent(name)}/password-link?lockOut=true&lockNewAccounts=${Boolean(includesNew)}`);

export const sendsMail = async () => (await api.get('mail')).Server !== null;

export async function invite({ reload }) {
  const [claim, SendsMail] = await Promise.all([claimQuestion(false), sendsMail()]);
  const dialog = openDialog('Invite a person');
  const createPerson = creator(claim);
  dialog.show(form([
    displayNameField(), nameField('Name for signing in'),
    emailField('E-mail address (optional)', {}, SendsMail ? 'The invitation is sent there.'
      : 'No mail server is set, so you get a link to send yourself.'),
    administratorOption({}), ...claim.fields,
  ], [button('Cancel', dialog.close), submit('Create invitation')], async (values) => {
    showLink(dialog, await createPerson(values, { IsAdministrator: 'administrator' in values, SendsMail }));
    await reload();
  }));
}

/** Creates an administrator's account, and goes to the page that sets its password. */
export async function createOwnAccount() {
  const claim = await claimQuestion(true);
  const dialog = openDialog('Create your account');
  const createPerson = creator(claim);
  dialog.show(form([
    displayNameField(), nameField('Name for signing in'), emailField('E-mail address (optional)'), ...claim.fields,
  ], [button('Cancel', dialog.close), submit('Next: choose a password')], async (values) => {
    const { Url } = await createPerson(values, { IsAdministrator: true });
    location.assign(`../account/${new URL(Url).hash}`);
  }));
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
  api.post('accounts',
    { Name: name, DisplayName: displayName.trim() || undefined, Email: email || undefined, ...more });

export async function resetPassword(account, { reload }) {
  const { Name, Email, HasPassword } = account;
  const isInvitation = !HasPassword && Email !== null;
  const SendsMail = isInvitation && await sendsMail();
  const dialog = openDialog(HasPassword ? 'Reset password' : 'Invite again');
  const keepsKey = Name === 's3' && !HasPassword; // the account of the key from the settings
  dialog.show(form([
    el('p', {}, `${Name} chooses a password with a link. `,
      keepsKey ? 'The key from the settings goes on working.' : 'Using it ends all other access to the account',
      !keepsKey && (account.HasSecondFactor && !isInvitation ? ', and removes its second factor.' : '.')),
    account.IsAdministrator && HasPassword && el('p', {}, `Other administrators that ${Name} `
      + 'appointed lose their rights until you keep them in the review on your account page.'),
    isInvitation && option(SendsMail ? `Send it to ${Email}` : `Keep the address ${Email}`,
      { type: 'checkbox', name: 'address', checked: true }, 'Check that this is the address of the right person.'),
    option('Lock the account now', { type: 'checkbox', name: 'lockOut' },
      'Choose this if an intruder may be using the account. Its password, keys, links and shares stop working, '
      + `and no e-mail is sent. ${ALSO_LOCKED}`),
    account.IsAdministrator && newAccountsOption('Lock it now, and new accounts too'),
  ], [button('Cancel', dialog.close), submit('Create link')], async ({ address, lockOut, newAccounts }) => {
    if (lockOut || newAccounts) {
      showLink(dialog, await lockAccount(Name, newAccounts));
    } else {
      showLink(dialog, await (address ? api.post(`accounts/${Name}/invitation`, { Email, SendsMail })
        : api.post(`accounts/${Name}/password-link`)));
    }
    await reload();
  }));
}

/** Resets an account that has no password here. The password link of the answer is not needed. */
export function endAccess({ Name, Provider, IsAdministrator }, { reload, notify }) {
  const dialog = openDialog(`End all access of ${Name}?`);
  dialog.show(form([
    el('p', {}, `Choose this if an intruder may be using the account, and first change its password at ${Provider}. `
      + `Its sessions, devices and keys end, and its links and shares are suspended until ${Name} has reviewed them. `
      + 'If the account was linked by hand, you must link it again.'),
    el('p', {}, ALSO_LOCKED),
    IsAdministrator && el('p', {}, 'Single sign-on is suspended too if this administrator has changed it. '
      + 'Check its settings before you keep it in your review.'),
    IsAdministrator && newAccountsOption('Lock new accounts too'),
  ], [button('Cancel', dialog.close), submit('End all access', 'danger')], async ({ newAccounts }) => {
    const effects = sideEffects(await lockAccount(Name, newAccounts));
    dialog.close();
    if (effects.length > 0) {
      const result = openDialog('Other people are affected');
      result.show(...effects, doneButton(result, 'primary'));
    }
    await reload();
    notify(`All access of ${Name} has ended.`);
  }));
}

/** An intruder may have deleted the robbed account, or turned it into a group, after appointing others. */
export function lockOutDeleted({ reload, notify }) {
  const dialog = openDialog('Lock out a deleted account');
  dialog.show(form([
    el('p', {}, 'The administrators that this account appointed, also through others, lose their rights until you '
      + 'keep them. Single sign-on is suspended too if they have changed it. An account that has this name now is '
      + `locked, and needs a new password. ${ALSO_LOCKED}`),
    field('Name of the deleted account', { name: 'name', required: true, autocomplete: 'off' }),
    newAccountsOption('Lock new accounts too'),
  ], [button('Cancel', dialog.close), submit('Lock out')], async ({ name, newAccounts }) => {
    const link = await lockAccount(name.trim(), newAccounts);
    if (link.Url === null && sideEffects(link).length === 0) {
      dialog.close();
    } else {
      showLink(dialog, link);
    }
    await reload();
    notify(`The administrators that came through ${name} are suspended.`);
  }));
}

export function removeFactor({ Name }, { reload, notify }) {
  confirmAction(`Remove the second factor of ${Name}?`,
    `${Name} is signed out everywhere, and the password alone then signs in. Make sure that it is really ${Name} who `
    + 'asks for this. If an intruder may know the password, reset the password instead.', 'Remove', async () => {
      await api.remove(`second-factor/${Name}`);
      await reload();
      notify(`The second factor of ${Name} is removed.`);
    });
}

/** Returns a paragraph for each kind of effect that a lock-out had on other people. */
function sideEffects({ Name, AlsoLocked = [], AlsoLockedCount = 0, SuspendedMemberships = 0 }) {
  const unnamed = AlsoLockedCount - AlsoLocked.length;
  return [
    AlsoLockedCount > 0 && el('p', {}, el('strong', {}, `Also locked: ${AlsoLocked.join(', ')}`),
      unnamed > 0 && `, and ${unnamed} more in the audit log`,
      `. An intruder in the account ${Name} could have signed in to them. `,
      'Send your colleagues new password links, or link their accounts to single sign-on again. ',
      'Disable any account that you do not recognize.'),
    SuspendedMemberships > 0 && el('p', {}, el('strong', {}, `Suspended group memberships: ${SuspendedMemberships}`),
      '. Each administrator can restore them in the review on their account page.'),
  ].filter(Boolean);
}

function showLink(dialog, answer) {
  const { Name, Url, EndsAt, SentTo, MailFailure } = answer;
  if (Url === null) {
    dialog.show(el('p', {}, `${Name} is locked out, but gets no link: the account is gone, or has no password here.`),
      ...sideEffects(answer), doneButton(dialog, 'primary'));
    return;
  }
  dialog.show(MailFailure && el('p', { class: 'error' }, `The e-mail was not sent: ${sentence(MailFailure)}`),
    el('p', {}, SentTo ? `The invitation is sent to ${SentTo}. You can also pass on its link yourself. `
      : `Send this link to ${Name}, who chooses a password with it. `,
    `It works once, ${until(EndsAt)}, and is not shown again.`),
    linkField('Link', Url, SentTo ? '' : 'primary'),
    ...sideEffects(answer), doneButton(dialog, SentTo ? 'primary' : ''));
}
