// The instances, signatures and grants of Hifadhi, shown below the folders of its space.

import * as api from '../api.js';
import { card, el, table } from '../dom.js';
import { at } from '../format.js';

export async function showHifadhi(view, attempt, notify) {
  const instances = el('div');
  const shares = el('div');
  const revoke = (share) => attempt(async () => {
    await api.remove(`../drive/shares/${share.Id}`);
    await load();
    notify(`Access to “${share.File}” is revoked.`);
  });
  const load = async () => {
    const shard = await api.get('hifadhi');
    instances.replaceChildren(table('Other instances', [
      { title: 'Name', cell: (one) => one.Name },
      { title: 'Address', kind: 'mono spread', cell: (one) => one.Address },
      { title: 'State',
        cell: (one) => (one.IsHealthy ? 'Healthy' : el('span', { class: 'pill bad' }, 'Unreachable')) },
    ], shard.Instances, 'No other instance has registered.'));
    shares.replaceChildren(table('Signatures and grants', [
      { title: 'File', kind: 'name', cell: (one) => [one.File, el('p', { class: 'under' },
        `${one.Address ? `Grant for ${one.Address}` : 'Signature'}, until ${at(one.EndsAt)}`)] },
      { title: 'Actions', spoken: true, kind: 'actions', cell: (one) => el('button', {
        class: 'small quiet danger', type: 'button', 'aria-label': `Revoke access to ${one.File}`,
        click: () => revoke(one),
      }, 'Revoke') },
    ], shard.Shares, 'There are no valid signatures or grants.'));
  };
  view.append(card('Other instances', instances), card('Newest signatures and grants', shares));
  await load();
}
