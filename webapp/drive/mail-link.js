// Sends a link by e-mail.

import { el } from '../shared/dom.js';
import { sentence } from '../shared/format.js';
import { button, doneButton, emailField, form, inputOf, openDialog, submit } from '../shared/forms.js';
import { drive, send } from '../shared/http.js';
import { nameOf } from '../shared/shares.js';

/** After a failure, the field keeps only the addresses that have got no e-mail. */
export function openMailDialog(link) {
  const dialog = openDialog(`Send the link to “${nameOf(link)}”`);
  const sent = [];
  const fields = form([
    emailField('To', { multiple: true, required: true, maxlength: 5000 },
      'Separate addresses with commas. Each gets an e-mail of its own.'),
    el('p', { class: 'soft' }, `The e-mail has your name${link.Note ? ', your note' : ''} and the link.`,
      link.HasPassword && ' Send the password in another way.'),
  ], [button('Cancel', dialog.close), submit('Send')], async ({ email }) => {
    const waiting = [...new Set(email.split(',').map((address) => address.trim()))];
    while (waiting.length > 0) {
      const { Failure } = await send('POST', drive(`shares/${link.Id}/mail`), { To: waiting[0] });
      if (Failure) {
        throw new Error(`The e-mail to ${waiting[0]} was not sent: ${sentence(Failure)}`);
      }
      sent.push(waiting.shift());
      inputOf(fields, 'email').value = waiting.join(',');
    }
    dialog.show(el('p', { role: 'status' }, `The link is sent to ${sent.join(', ')}.`), doneButton(dialog, 'primary'));
  });
  dialog.show(fields);
}
