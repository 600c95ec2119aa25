// The buckets of other people and groups to which the account's access keys write.

import { displayName, learnNames } from '../../shared/display-names.js';
import { el } from '../../shared/dom.js';
import { button, confirmAction, field, form, openDialog, submit, VERBATIM } from '../../shared/forms.js';
import { drive, send } from '../../shared/http.js';
import { iconTile } from '../../shared/icons.js';
import { row } from '../../shared/parts.js';

const BUCKETS = drive('account/accepted-buckets');

/** Returns the section that lists, accepts and removes buckets. */
export async function acceptedBuckets(reload) {
  const buckets = await send('GET', BUCKETS);
  await learnNames(buckets.map(({ Owner }) => Owner));
  return el('section', { class: 'part' },
    el('div', { class: 'head' },
      el('div', {}, el('h2', {}, 'Buckets of others'),
        el('p', {}, 'Accept the bucket of a colleague or a group before your S3 programs write to it.')),
      button('Accept a bucket', () => accept(reload))),
    el('ul', { class: 'rows' },
      buckets.map(({ Name, Owner }) =>
        row({ tile: iconTile('bucket'), name: Name, about: `Belongs to ${displayName(Owner)}` },
          button('Remove', () => remove(Name, reload), '', Name))
      )));
}

function accept(reload) {
  const dialog = openDialog('Accept a bucket');
  dialog.show(
    form([
      el('p', {}, 'Its owner must allow you to write there, and can read all that you write.'),
      field('Bucket', { name: 'bucket', required: true, ...VERBATIM }),
      field('Owner', { name: 'owner', required: true, ...VERBATIM }, 'An account or a group, such as maria.lopez.'),
    ], [button('Cancel', dialog.close), submit('Accept bucket')], async ({ bucket, owner }) => {
      await send('POST', BUCKETS, { Name: bucket.trim(), Owner: owner.trim().toLowerCase() });
      dialog.close();
      await reload();
    }),
  );
}

function remove(name, reload) {
  confirmAction(`Remove “${name}”?`, 'Your S3 programs stop writing to it. Its files stay.', 'Remove bucket',
    async () => {
      await send('DELETE', `${BUCKETS}/${encodeURIComponent(name)}`);
      await reload();
    });
}
