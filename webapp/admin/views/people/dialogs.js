// The dialogs that create and change accounts and groups. `tools` are what main.js gives to each view.

import { button, cancelButton, emailField, field, form, nameField, openDialog, option,
  submit } from '../../../shared/forms.js';
import { openMembers } from '../../../shared/members.js';
import { usage } from '../../../shared/usage.js';
import * as api from '../../api.js';
import { confirmByTyping } from '../../confirm.js';
import { el } from '../../dom.js';
import { quotaField, quotaOf } from '../../quota.js';
import { showClients } from './clients.js';
import { administratorOption, displayNameField, removeFactor, resetPassword } from './invite.js';
import { leave } from './leave.js';
import { checkAccount, lock, undoChanges, unlock } from './lock.js';

export const titleOf = (account) => account.DisplayName || account.Name;

const groupNameField = (group) =>
  field('Name', {
    name: 'displayName',
    required: true,
    maxlength: 64,
    autocomplete: 'off',
    value: group?.DisplayName,
  });

export function createGroup(groups, { reload }) {
  const dialog = openDialog('New group');
  dialog.show(
    form([groupNameField(), el('p', { class: 'soft' }, 'You add its members in the next step.')], [
      cancelButton(dialog),
      submit('Create group'),
    ], async (values) => {
      const DisplayName = values.displayName.trim();
      if (groups.some((group) => group.DisplayName.toLowerCase() === DisplayName.toLowerCase())) {
        throw new Error('Another group has this name. Choose another one.');
      }
      const { Name } = await api.post('accounts', { DisplayName, IsGroup: true });
      dialog.close();
      await reload();
      await openMembers({ Name, DisplayName }).then(reload);
    }),
  );
}

export async function edit(account, tools) {
  const [space, own] = await Promise.all([api.get(`spaces/${account.Name}`), api.ownAccount()]);
  const dialog = openDialog(titleOf(account));
  const disabled = account.Name === own; // administrators do not lock themselves out
  const isPerson = !account.IsGroup && account.Name !== 's3'; // the account of the key from the settings
  const instead = (action) => () => {
    dialog.close();
    tools.attempt(() => action(account, tools));
  };
  const outside = space.Outside > 0
    && button('Delete what is stored elsewhere', instead(removeOutside), 'quiet danger');
  const places = own !== null
    && [['files', 'Open files'], ['trash', 'Open trash']].map(([view, text]) =>
      el('a', { class: 'button', href: `../drive/#${view}/${account.Name}` }, text)
    );
  dialog.show(usage(space, places && el('span', { class: 'row' }, places)), form([
    el('div', { class: 'columns' }, account.IsGroup ? groupNameField(account) : displayNameField(account.DisplayName),
      quotaField('Storage limit in GB', space.Quota)),
    nameField(account.IsGroup ? 'Short name for addresses' : 'Name for signing in', { value: account.Name },
      'If you change it, devices, keys and links go on working.'),
    !account.IsGroup && emailField('E-mail address (optional)', { value: account.Email }),
    account.IsGroup
      ? el('p', {}, button('Members', () => openMembers(account).then(tools.reload)))
      : el('div', {}, administratorOption({ checked: account.IsAdministrator, disabled }),
        !account.LockedAt
          && option('Disabled', { type: 'checkbox', name: 'disabled', checked: account.IsDisabled, disabled },
            'Cannot sign in, and their links stop. Nothing is deleted.')),
    !account.IsGroup
    && el('div', { class: 'row' }, isPerson && button('Devices, keys and sessions', instead(showClients)),
      account.HasSecondFactor && button('Remove second factor', instead(removeFactor))),
    outside && el('p', {}, outside),
    !account.IsGroup
    && el('fieldset', {}, el('legend', {}, 'After a break-in'),
      el('div', { class: 'row' },
        !disabled && (account.LockedAt ? button('Unlock…', instead(unlock)) : button('Lock…', instead(lock))),
        button('Security check', instead(checkAccount)), button('Undo changes', instead(undoChanges)))),
  ], [
    !disabled && (isPerson
      ? button('Leaves…', instead(leave), 'quiet danger first', titleOf(account))
      : button('Delete', instead(remove), 'quiet danger first')),
    !account.IsGroup && !account.IsDisabled && (account.HasPassword || !account.Provider)
    && button(account.HasPassword ? 'Reset password' : 'Invite again', instead(resetPassword)),
    submit('Save'),
  ], async (values) => {
    const quota = quotaOf(values);
    const flags = account.IsGroup || disabled
      ? {}
      : { IsAdministrator: 'administrator' in values, IsDisabled: Boolean(account.LockedAt) || 'disabled' in values };
    const email = account.IsGroup ? {} : { Email: values.email || null };
    const changes = Object.entries({ DisplayName: values.displayName.trim() || account.Name, ...email, ...flags })
      .filter(([key, value]) => value !== account[key]);
    if (changes.length > 0) {
      await api.put(`accounts/${account.Name}`, Object.fromEntries(changes));
    }
    if (quota !== space.Quota) {
      await api.put(`spaces/${account.Name}`, { Quota: quota });
    }
    if (values.name !== account.Name) {
      await api.put(`accounts/${account.Name}`, { Name: values.name });
    }
    dialog.close();
    await tools.reload();
    tools.notify(`The changes to ${values.displayName.trim() || values.name} are saved.`);
  }));
}

async function remove({ Name, DisplayName }, { reload, notify }) {
  if (
    await confirmByTyping({
      title: `Delete ${DisplayName}?`,
      button: 'Delete',
      word: Name,
      text: 'This works only if its files are deleted and its trash is empty. You cannot undo it.',
    })
  ) {
    await api.remove(`accounts/${Name}`);
    await reload();
    notify(`${DisplayName} is deleted.`);
  }
}

async function removeOutside({ Name, DisplayName }, { notify }) {
  if (
    await confirmByTyping({
      title: `Delete what ${DisplayName} has stored elsewhere?`,
      button: 'Delete',
      word: Name,
      text: 'This deletes all that the account has stored outside its own and shared folders, such as after a '
        + 'break-in. You cannot undo it.',
    })
  ) {
    await api.remove(`accounts/${Name}/outside`);
    notify(`What ${DisplayName} had stored elsewhere is deleted.`);
  }
}
