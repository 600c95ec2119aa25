// Asks for a copy of the master key, until an administrator confirms that there is one.

import { button, form, openDialog, submit } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { el } from '../../dom.js';
import { icon } from '../../../shared/icons.js';

export function masterKeyCard({ File, IsSaved }, { reload }) {
  const confirm = () => {
    const dialog = openDialog('Is the encryption key saved?');
    dialog.show(
      form([el('p', {}, 'Confirm only if the copy would survive the loss of all your servers.')], [
        button('Not yet', dialog.close),
        submit('It is saved'),
      ], async () => {
        await api.post('master-key/saved');
        dialog.close();
        await reload();
      }),
    );
  };
  return IsSaved
    ? null
    : el('ul', { class: 'reminders', 'data-key': 'master-key', 'aria-label': 'To do' },
      el('li', { class: 'card' }, icon('warn'),
        el('div', {}, el('h2', {}, 'Save the drive’s encryption key elsewhere'),
          el('p', {}, 'The files are encrypted with it, so no backup can be restored without it. Copy the file ',
            el('code', {}, File), ' from this server to a safe place, such as a password manager.')),
        el('div', { class: 'remedies' }, button('I have saved it', confirm))));
}
