// The dialog that chooses what makes the backups, where they are, and how many are kept.

import { VERBATIM, cancelButton, field, form, openDialog, select, submit } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { el, sideBySide } from '../../dom.js';

const BUCKET = 's3://';
const MAKERS = [
  ['schedule', 'The drive, every day'],
  ['command', 'The command “apidrive backup”'],
  ['dba', 'The DBA; the drive does not watch them'],
];

export const targetName = ({ Location, Url }) => `${Location} on ${Url}`;

export function editPlan(plan, reload) {
  const bucket = plan.Target?.Location.startsWith(BUCKET) ? plan.Target : null;
  const savedFolder = bucket ? null : plan.Target;
  const folders = new Map([savedFolder, ...plan.Folders.map((Location) => ({ Location, Url: plan.Server }))]
    .filter(Boolean).map((folder) => [targetName(folder), folder]));
  const maker = select('Made by', 'maker', MAKERS);
  const place = select('Place', 'place', [
    ['bucket', 'An S3 bucket'],
    ...[...folders.keys()].map((key) => [key, key]),
    ['', 'None that the drive can reach'],
  ]);
  if (folders.size === 0) {
    place.append(el('small', {}, 'For a folder, the operator must set APIDRIVE_BACKUP_FOLDERS.'));
  }
  maker.control.value = plan.Target || plan.Maker === 'dba' ? plan.Maker : 'schedule';
  place.control.value = savedFolder ? targetName(savedFolder) : 'bucket';
  const groups = new Map([
    [group(place), () => maker.control.value !== 'dba'],
    [bucketFields(bucket), () => maker.control.value !== 'dba' && place.control.value === 'bucket'],
    [scheduleFields(plan), () => maker.control.value === 'schedule'],
  ]);
  const update = () =>
    groups.forEach((applies, fields) => Object.assign(fields, { hidden: !applies(), disabled: !applies() }));

  const dialog = openDialog('Backups');
  const fields = form([maker, ...groups.keys()], [cancelButton(dialog), submit('Save')], async (values) => {
    const [Daily, Weekly, Monthly] = [values.daily, values.weekly, values.monthly].map((text) => text && Number(text));
    const chosen = values.place === 'bucket' ? bucketOf(values) : folders.get(values.place);
    await api.put('backup-plan', {
      Maker: values.maker,
      Target: values.maker === 'dba' ? plan.Target : chosen,
      Time: values.time,
      Zone: values.zone,
      Daily,
      Weekly,
      Monthly,
    });
    dialog.close();
    await reload();
  });
  fields.addEventListener('change', update);
  update();
  dialog.show(fields);
}

const group = (...fields) => el('fieldset', { class: 'stack' }, fields);
const text = (name, value, more) => ({ name, value, required: true, ...VERBATIM, ...more });
const number = (name, value, min) => ({ name, value: String(value), required: true, type: 'number', min, max: 366 });

const bucketFields = (saved) =>
  group(
    field('Address of the S3 server',
      text('url', saved?.Url, { type: 'url', placeholder: 'https://s3.eu-central-1.amazonaws.com' })),
    sideBySide(
      field('Bucket', text('bucket', saved?.Location.slice(BUCKET.length), { placeholder: 'name or name/folder' })),
      field('Region', text('region', saved?.Region, { required: false, placeholder: 'us-east-1' })),
    ),
    sideBySide(field('Access key', text('access', saved?.AccessKey)),
      field('Secret key',
        text('secret', '', {
          type: 'password',
          required: !saved,
          placeholder: saved && 'Unchanged',
          autocomplete: 'new-password',
        }))),
  );

const bucketOf = (values) => ({
  Location: BUCKET + values.bucket.trim().replace(BUCKET, ''),
  Url: values.url,
  Region: values.region.trim(),
  AccessKey: values.access.trim(),
  SecretKey: values.secret || undefined,
});

const scheduleFields = (plan) =>
  group(
    sideBySide(field('Time', text('time', plan.Time, { type: 'time' })),
      field('Time zone', text('zone', plan.Target ? plan.Zone : Intl.DateTimeFormat().resolvedOptions().timeZone))),
    sideBySide(field('Daily points', number('daily', plan.Daily, '1')),
      field('Weekly points', number('weekly', plan.Weekly, '0')),
      field('Monthly points', number('monthly', plan.Monthly, '0'))),
    el('small', { class: 'soft' }, 'Restore points in this place beyond these numbers are deleted.'),
  );
