// The dialogs for a break-in: lock an account, check what it has made, undo its changes, and unlock it.

import { button, cancelButton, confirmAction, doneButton, form, openDialog, submit } from '../../../shared/forms.js';
import { securityCheckPanel } from '../../../shared/security-check.js';
import { openUndo } from '../../../shared/rewind/undo.js';
import * as api from '../../api.js';
import { el } from '../../dom.js';
import { showLink } from './invite.js';

export function lock(account, tools) {
  const { Name, DisplayName, Provider } = account;
  const text = [
    'Choose this if an intruder may be using the account. It is disabled, and its password, sessions, '
    + 'devices and keys end for good. Its links stop until you unlock it. Its files stay, and colleagues keep what '
    + 'they have. If a device was stolen, erase it first under “Devices, keys and sessions”.',
    Provider && ` Also change its password at ${Provider}.`,
  ];
  confirmAction(`Lock ${DisplayName}?`, text, 'Lock', async () => {
    await api.post(`accounts/${Name}/lock`);
    tools.attempt(() => openSecurityCheck(`${DisplayName} is locked`, { account: Name }, tools));
    await tools.reload();
  });
}

export const checkAccount = ({ Name, DisplayName, LockedAt }, tools) =>
  openSecurityCheck(`Security check of ${DisplayName}`, { account: Name }, tools, LockedAt);

export const undoChanges = ({ Name }) => openUndo({ actor: Name });

/** Shows a `securityCheckPanel` of {account} or {credential} in a dialog, which leads on to the undo. */
export async function openSecurityCheck(title, subject, { reload }, lockedAt) {
  const panel = await securityCheckPanel(subject, lockedAt);
  const dialog = openDialog(title);
  dialog.closed.then(reload);
  const undo = () => {
    dialog.close();
    openUndo({ actor: subject.account ?? subject.credential });
  };
  dialog.show(el('p', {}, 'Choose a day before the break-in. The list includes the work of the accounts that were '
    + 'created or reset since then.'), panel,
    el('p', {}, 'Next, undo what the intruder has done to files. You will see a preview first.'),
    el('div', { class: 'buttons' }, button('Done', dialog.close), button('Undo changes', undo, 'primary')));
}

export async function unlock({ Name, DisplayName, Provider, LockedAt }, { reload }) {
  const panel = await securityCheckPanel({ account: Name }, LockedAt);
  const dialog = openDialog(`Unlock ${DisplayName}`);
  dialog.closed.then(reload);
  dialog.show(el('p', {}, 'First remove what an intruder has made: all links that are left work again.'), panel,
    form([], [cancelButton(dialog), submit('Unlock')], async () => {
      if (panel.querySelector('input:checked')) {
        throw new Error('First remove the ticked items, or untick them.');
      }
      await api.put(`accounts/${Name}`, { IsDisabled: false });
      if (Provider) {
        dialog.show(el('p', {}, `${DisplayName} can sign in with ${Provider} again.`), doneButton(dialog, 'primary'));
      } else {
        showLink(dialog, await api.post(`accounts/${Name}/password-link`));
      }
    }));
}
