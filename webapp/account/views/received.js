// What others share with the account or its groups.

import { browse } from '../../link/browse.js';
import { el } from '../../page/dom.js';
import { empty, head, row } from '../../page/parts.js';
import { until } from '../../page/format.js';
import { allShares, nameOf, termsOf, tileOf, urlOf } from '../shares.js';

export const received = {
  title: 'Shared with me',
  icon: 'people',
  async build({ session, item, place }) {
    const shares = (await allShares('shares/received')).filter((share) => !share.IsInTrash);
    const open = shares.find((share) => String(share.Id) === item);
    if (open) {
      return browse({ url: urlOf(open), name: nameOf(open), rights: open.Rights, from: open.CreatedBy,
        about: until(open.EndsAt), hash: hashOf(open) }, place);
    }
    const shareRow = (share) => row({ tile: tileOf(share), name: nameOf(share), href: hashOf(share),
      about: `From ${share.CreatedBy} · ${share.With === session.Account ? 'you' : share.With} ${termsOf(share)}` });
    return [head('Shared with me', 'What others share with you and your groups.'),
      shares.length > 0 ? el('ul', { class: 'rows' }, shares.map(shareRow))
        : empty('people', 'Nothing is shared with you yet', `Others find you by your name: ${session.Account}.`)];
  },
};

const hashOf = (share) => `#received/${share.Id}/`;
