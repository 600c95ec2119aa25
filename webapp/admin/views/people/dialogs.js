// The dialogs that create and change accounts and groups. `tools` are what main.js gives to each view.

import { button, copyField, field, form, nameField, openDialog, option, submit } from '../../../shared/forms.js';
import { withMessages } from '../../../shared/http.js';
import { usage } from '../../../shared/usage.js';
import { until } from '../../../shared/format.js';
import * as api from '../../api.js';
import { confirmByTyping } from '../../confirm.js';
import { el } from '../../dom.js';
import { GB } from '../../format.js';
import { claimQuestion } from './claim.js';

export const titleOf = (account) => account.DisplayName || account.Name;

export async function invite({ reload }) {
  const claim = await claimQuestion(false);
  const dialog = openDialog('Invite a person');
  const createPerson = creator(claim);
  dialog.show(form([displayNameField(), nameField('Name for signing in'), administratorOption({}), ...claim.fields],
    [button('Cancel', dialog.close), submit('Create invitation')], async (values) => {
      showLink(dialog, await createPerson(values, 'administrator' in values));
      await reload();
    }));
}

/** Creates an administrator's account, and goes to the page that sets its password. */
export async function createOwnAccount() {
  const claim = await claimQuestion(true);
  const dialog = openDialog('Create your account');
  const createPerson = creator(claim);
  dialog.show(form([displayNameField(), nameField('Name for signing in'), ...claim.fields],
    [button('Cancel', dialog.close), submit('Next: choose a password')], async (values) => {
      const { Url } = await createPerson(values, true);
      location.assign(`../account/${new URL(Url).hash}`);
    }));
}

export function createGroup(accounts, { attempt, reload }) {
  const dialog = openDialog('New group');
  dialog.show(form([nameField('Name'), membersField([], accounts)],
    [button('Cancel', dialog.close), submit('Create group')], async (values) => {
      await create(values, { IsGroup: true });
      dialog.close();
      await attempt(() => saveMembers({ Name: values.name, Members: [] }, accounts, values).finally(reload));
    }));
}

export async function edit(account, accounts, tools) {
  const [space, own] = await Promise.all([api.get(`spaces/${account.Name}`), api.ownAccount()]);
  const dialog = openDialog(titleOf(account));
  const disabled = account.Name === own; // administrators do not lock themselves out
  const instead = (action) => () => {
    dialog.close();
    tools.attempt(() => action(account, tools));
  };
  const outside = space.Outside > 0 && button('Delete what is stored elsewhere', instead(removeOutside),
    'quiet danger');
  dialog.show(usage(space), form([
    el('div', { class: 'columns' }, displayNameField(account.DisplayName), field('Storage limit in GB', {
      name: 'quota', type: 'number', min: 0, max: 1e6, step: 'any', placeholder: 'No limit',
      value: space.Quota === null ? null : space.Quota / GB,
    })),
    account.IsGroup ? membersField(account.Members, accounts) : el('div', {},
      administratorOption({ checked: account.IsAdministrator, disabled }),
      option('Disabled', { type: 'checkbox', name: 'disabled', checked: account.IsDisabled, disabled },
        'Cannot sign in. The files stay.')),
    outside && el('p', {}, outside),
  ], [
    !disabled && button('Delete', instead(remove), 'quiet danger first'),
    !account.IsGroup && !account.IsDisabled && button(account.HasPassword ? 'Reset password' : 'Invite again',
      instead(resetPassword)),
    submit('Save'),
  ], async (values) => {
    const quota = values.quota === '' ? null : Math.round(values.quota * GB);
    const flags = account.IsGroup || disabled ? {}
      : { IsAdministrator: 'administrator' in values, IsDisabled: 'disabled' in values };
    const changes = Object.entries({ DisplayName: values.displayName.trim() || account.Name, ...flags })
      .filter(([key, value]) => value !== account[key]);
    if (changes.length > 0) {
      await api.put(`accounts/${account.Name}`, Object.fromEntries(changes));
    }
    if (quota !== space.Quota) {
      await api.put(`spaces/${account.Name}`, { Quota: quota });
    }
    if (account.IsGroup) {
      await saveMembers(account, accounts, values);
    }
    dialog.close();
    await tools.reload();
    tools.notify(`The changes to ${account.Name} are saved.`);
  }));
}

/** Returns a function that creates one person and returns the invitation. After a failure, it goes on from there. */
function creator(claim) {
  let invitation;
  return async (values, IsAdministrator) => {
    invitation ??= await create(values, { IsAdministrator, Policy: claim.policy(values) });
    await claim.finish(values);
    return invitation;
  };
}

function create({ name, displayName }, more) {
  return api.post('accounts', { Name: name, DisplayName: displayName?.trim() || undefined, ...more })
    .catch(withMessages({ 409: 'This name is taken. Choose another one.' }));
}

async function saveMembers(group, accounts, values) {
  for (const { Name } of accounts) {
    const isWanted = `member:${Name}` in values;
    if (isWanted !== group.Members.includes(Name)) {
      await (isWanted ? api.put : api.remove)(`accounts/${group.Name}/members/${Name}`);
    }
  }
}

function resetPassword(account, { reload }) {
  const dialog = openDialog(account.HasPassword ? 'Reset password' : 'Invite again');
  const keepsKey = account.Name === 's3' && !account.HasPassword; // the account of the key from the settings
  dialog.show(form([
    el('p', {}, `${account.Name} chooses a password with a link. `,
      keepsKey ? 'The key from the settings goes on working.' : 'Using it ends all other access to the account.'),
    account.IsAdministrator && account.HasPassword && el('p', {}, `Other administrators that ${account.Name} `
      + 'appointed lose their rights until you keep them in the review on your account page.'),
    option('Lock the account now', { type: 'checkbox', name: 'lockOut' },
      'Choose this if an intruder may be using the account. Its password, keys, links and shares stop working.'),
  ], [button('Cancel', dialog.close), submit('Create link')], async ({ lockOut }) => {
    showLink(dialog, await api.post(`accounts/${account.Name}/password-link${lockOut ? '?lockOut=true' : ''}`));
    await reload();
  }));
}

async function remove({ Name }, { reload, notify }) {
  if (await confirmByTyping({
    title: `Delete ${Name}?`, button: 'Delete', word: Name,
    text: 'This works only if its files are deleted and its trash is empty. You cannot undo it.',
  })) {
    await api.remove(`accounts/${Name}`);
    await reload();
    notify(`${Name} is deleted.`);
  }
}

async function removeOutside({ Name }, { notify }) {
  if (await confirmByTyping({
    title: `Delete what ${Name} has stored elsewhere?`, button: 'Delete', word: Name,
    text: 'This deletes all that the account has stored outside its own and shared folders, such as after a '
      + 'break-in. You cannot undo it.',
  })) {
    await api.remove(`accounts/${Name}/outside`);
    notify(`What ${Name} had stored elsewhere is deleted.`);
  }
}

function showLink(dialog, { Name, Url, EndsAt }) {
  dialog.show(el('p', {}, `Send this link to ${Name}, who chooses a password with it. `
    + `It works once, ${until(EndsAt)}, and is not shown again.`),
    copyField('Link', Url, 'primary'), el('div', { class: 'buttons' }, button('Done', dialog.close)));
}

function membersField(members, accounts) {
  return accounts.length > 0 && el('fieldset', {}, el('legend', {}, 'Members'),
    el('div', { class: 'members' }, accounts.map((one) =>
    option(titleOf(one), { type: 'checkbox', name: `member:${one.Name}`, checked: members.includes(one.Name) },
      titleOf(one) !== one.Name && one.Name))));
}

const displayNameField = (value) => field('Full name (optional)', { name: 'displayName', autocomplete: 'off', value });

const administratorOption = (attributes) =>
  option('Administrator', { type: 'checkbox', name: 'administrator', ...attributes },
    'Manages people and servers, and can open all files.');
