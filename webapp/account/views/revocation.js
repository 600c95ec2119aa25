// The dialog that revokes an app password, a token, an access key or a device, and the words for its use.

import { date } from '../../shared/format.js';
import { confirmAction } from '../../shared/forms.js';
import { drive, send } from '../../shared/http.js';
import { t } from '../../shared/language.js';
import { offerUndo } from '../../shared/rewind/offers.js';

export const CREDENTIALS = drive('account/credentials');

export const createdText = (at) => t('Created {date}', { date: date(at) });

export const usedText = (at) => (at ? t('last used {date}', { date: date(at) }) : t('never used'));

/** `effect` says in whole sentences what happens. */
export function confirmRevocation({ Id, Name }, { title, effect, label }, reload) {
  confirmAction(title, [effect, ' ', t('The links that it has made stay; you find them under “Security check”.')],
    label, () => send('DELETE', `${CREDENTIALS}/${Id}`).then(reload).then(() => offerUndo(Id, Name)));
}
