// The dialog that revokes an app password, a token, an access key or a device.

import { el } from '../../shared/dom.js';
import { button, form, openDialog, option, submit } from '../../shared/forms.js';
import { drive, send } from '../../shared/http.js';
import { plural } from '../../shared/format.js';

export const CREDENTIALS = drive('account/credentials');

/** `verb` names the action in the title and on the button; `effect` says what it does. */
export function confirmRevocation({ Id, Name, SetUp }, verb, effect, reload) {
  const dialog = openDialog(`${verb} “${Name}”?`);
  dialog.show(form([el('p', {}, effect),
    option('Suspend what it has set up', { type: 'checkbox', name: 'suspend' },
      'Choose this if it was stolen. Its running transfers end, and its links and shares wait for your review'
      + (SetUp > 0 ? ` (${plural(SetUp, 'item')}).` : '.')),
  ], [button('Cancel', dialog.close), submit(verb, 'danger')], async ({ suspend }) => {
    await send('DELETE', `${CREDENTIALS}/${Id}${suspend ? '?suspend=true' : ''}`).then(reload);
    dialog.close();
  }));
}
