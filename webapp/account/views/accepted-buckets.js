// The buckets of other people and groups to which the account's access keys write.

import { displayName, learnNames } from '../../shared/display-names.js';
import { el } from '../../shared/dom.js';
import { button, cancelButton, confirmAction, field, form, openDialog, submit, VERBATIM } from '../../shared/forms.js';
import { drive, send } from '../../shared/http.js';
import { iconTile } from '../../shared/icons.js';
import { t } from '../../shared/language.js';
import { row, section, sectionHead } from '../../shared/parts.js';
import { peoplePicker } from '../../shared/people-picker.js';

const BUCKETS = drive('account/accepted-buckets');

/** Returns the section that lists, accepts and removes buckets. */
export async function acceptedBuckets(reload) {
  const buckets = await send('GET', BUCKETS);
  await learnNames(buckets.map(({ Owner }) => Owner));
  return section(
    sectionHead(t('Buckets of others'),
      t('Accept the bucket of a colleague or a group before your S3 programs write to it.'),
      button(t('Accept a bucket'), () => accept(reload))),
    el('ul', { class: 'rows' },
      buckets.map(({ Name, Owner }) =>
        row({ tile: iconTile('bucket'), name: Name, about: t('Belongs to {name}', { name: displayName(Owner) }) },
          button(t('Remove'), () => remove(Name, reload), '', Name))
      )),
  );
}

function accept(reload) {
  const dialog = openDialog(t('Accept a bucket'));
  const owner = peoplePicker(t('Owner'), { name: 'owner', required: true });
  dialog.show(
    form([
      el('p', {}, t('Its owner must allow you to write there, and can read all that you write.')),
      field(t('Bucket'), { name: 'bucket', required: true, ...VERBATIM }),
      owner.element,
    ], [cancelButton(dialog), submit(t('Accept bucket'))], async ({ bucket }) => {
      await send('POST', BUCKETS, { Name: bucket.trim(), Owner: (await owner.chosen()).Name });
      dialog.close();
      await reload();
    }),
  );
}

function remove(name, reload) {
  confirmAction(t('Remove “{name}”?', { name }), t('Your S3 programs stop writing to it. Its files stay.'),
    t('Remove bucket'), async () => {
    await send('DELETE', `${BUCKETS}/${encodeURIComponent(name)}`);
    await reload();
  });
}
