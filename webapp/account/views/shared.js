// Everything that is shared in the spaces of the account.

import { el } from '../../page/dom.js';
import { button } from '../../page/forms.js';
import { drive, send } from '../../page/http.js';
import { empty, head, row } from '../../page/parts.js';
import { pick } from '../picker.js';
import { openShareDialog } from '../share-dialog.js';
import { actionsOf, allShares, subjectOf, termsOf, tileOf } from '../shares.js';

export const shared = {
  title: 'Shared by me',
  icon: 'link',
  async build({ session, reload }) {
    const shareRow = (share) => row({ tile: tileOf(share), name: pathOf(share, session),
      about: `${subjectOf(share)} ${termsOf(share)}` },
      ...actionsOf(share, reload));
    const [account, shares] = await Promise.all([send('GET', drive('account')), allShares('shares')]);
    const share = async () => {
      const target = await pick(account.Spaces);
      if (target) {
        await openShareDialog(target);
        await reload();
      }
    };
    return [head('Shared by me', 'Who can open your files and those of your groups.',
      button('Share a file or folder', share, 'primary')),
      shares.length > 0 ? el('ul', { class: 'rows' }, shares.map(shareRow))
        : empty('link', 'You have not shared anything yet',
          'Share a file or folder with people here, or by link with anyone.')];
  },
};

function pathOf({ Space, Path }, session) {
  return [Space !== session.Account && Space, ...Path.split('/')].filter(Boolean).join(' › ') || 'All my files';
}
