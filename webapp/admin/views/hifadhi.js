// The instances, signatures and grants of Hifadhi, shown below the folders of its space.

import { fileTile } from '../../shared/icons.js';
import * as api from '../api.js';
import { el, nameCell, tableCard } from '../dom.js';
import { ago, at } from '../format.js';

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
    instances.replaceChildren(tableCard('Other instances', [
      { title: 'Name', kind: 'name', cell: (one) => nameCell(null, one.Name, one.Address) },
      {
        title: 'State',
        cell: ({ IsHealthy }) => el('span', { class: IsHealthy ? 'pill' : 'pill bad' }, IsHealthy ? 'up' : 'away'),
      },
    ], shard.Instances));
    shares.replaceChildren(tableCard('Newest signatures and grants', [
      {
        title: 'File',
        kind: 'name',
        cell: (one) => nameCell(fileTile(one.File), one.File, [
          one.Address ? `Grant for ${one.Address}, ` : 'Signature, ',
          el('span', { title: at(one.EndsAt) }, `ends ${ago(one.EndsAt)}`),
        ]),
      },
      {
        title: 'Actions',
        spoken: true,
        kind: 'actions',
        cell: (one) =>
          el('button', {
            class: 'button small danger',
            type: 'button',
            'aria-label': `Revoke access to ${one.File}`,
            click: () => revoke(one),
          }, 'Revoke'),
      },
    ], shard.Shares));
  };
  view.append(instances, shares);
  await load();
}
