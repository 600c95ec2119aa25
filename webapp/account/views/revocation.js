// The dialog that revokes an app password, a token, an access key or a device.

import { confirmAction } from '../../shared/forms.js';
import { drive, send } from '../../shared/http.js';
import { offerUndo } from '../../shared/rewind/offers.js';

export const CREDENTIALS = drive('account/credentials');

/** `verb` names the action in the title and on the button; `effect` says what it does. */
export function confirmRevocation({ Id, Name }, verb, effect, reload) {
  confirmAction(`${verb} “${Name}”?`, `${effect} The links that it has made stay; you find them under Review.`, verb,
    () => send('DELETE', `${CREDENTIALS}/${Id}`).then(reload).then(() => offerUndo(Id, Name)));
}
