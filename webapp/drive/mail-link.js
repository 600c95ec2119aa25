// Sends a link by e-mail.

import { el } from '../shared/dom.js';
import { list, sentence } from '../shared/format.js';
import { cancelButton, doneButton, emailField, form, inputOf, openDialog, submit } from '../shared/forms.js';
import { drive, send } from '../shared/http.js';
import { t } from '../shared/language.js';
import { nameOf } from '../shared/shares.js';

/** After a failure, the field keeps only the addresses that have got no e-mail. */
export function openMailDialog(link) {
  const dialog = openDialog(t('Send the link to “{name}”', { name: nameOf(link) }));
  const sent = [];
  const fields = form([
    emailField(t('e-mail|To'), { multiple: true, required: true, maxlength: 5000 },
      t('Separate addresses with commas. Each gets an e-mail of its own.')),
    el('p', { class: 'soft' },
      link.Note ? t('The e-mail has your name, your note and the link.') : t('The e-mail has your name and the link.'),
      ' ', link.HasPassword && t('Send the password in another way.')),
  ], [cancelButton(dialog), submit(t('Send'))], async ({ email }) => {
    const waiting = [...new Set(email.split(',').map((address) => address.trim()))];
    while (waiting.length > 0) {
      const { Failure } = await send('POST', drive(`shares/${link.Id}/mail`), { To: waiting[0] });
      if (Failure) {
        throw new Error(`${t('The e-mail to {address} was not sent.', { address: waiting[0] })} ${sentence(Failure)}`);
      }
      sent.push(waiting.shift());
      inputOf(fields, 'email').value = waiting.join(',');
    }
    dialog.show(el('p', { role: 'status' }, t('The link is sent to {addresses}.', { addresses: list(sent) })),
      doneButton(dialog, 'primary'));
  });
  dialog.show(fields);
}
