// Who may use the drive. The choices are in the directory, so they apply to all servers.

import { field, form, option, submit } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { el, intro } from '../../dom.js';
import { quotaField, quotaOf } from '../../quota.js';

const OLDER_PROTOCOLS = [
  ['sos', 'SOS', 'Any client that may store can also replace blobs.'],
  ['dtfc', 'dtfc', 'Any client that may store can also delete files by their hash.'],
  ['hifadhi', 'Hifadhi'],
  ['cloudstrype', 'Cloudstrype', 'Includes password resets by e-mail, and OAuth for applications.'],
];

export const rules = {
  title: 'Rules',
  help: 'docs/administer/public-access.html',
  async show(view, { notify, reload }) {
    const policy = await api.get('policy');
    const group = (member, legend, ...fields) =>
      el('fieldset', { disabled: Boolean(settingFor(policy, member)) }, el('legend', {}, legend), fields,
        settingNote(policy, member));
    const access = (value, label, hint) =>
      option(label, { type: 'radio', name: 'access', value, checked: policy.PublicAccess === value }, hint);
    const checkbox = (name, checked, label, hint) => option(label, { type: 'checkbox', name, checked }, hint);
    const choices = form([
      group('PublicAccess', 'Without signing in, people and programs may',
        !policy.IsOpenNetwork
          && access('none', 'Only open the links that they get', 'The drive is private, except for public buckets.'),
        access('read', 'Also read public files'),
        access('write', 'Also read and add public files', 'Together they get a limited share of the storage.')),
      group('Registration', 'New accounts',
        checkbox('registration', policy.Registration, 'People can create their own accounts',
          'Anyone who reaches the drive can then fill it. On the internet, invite people instead.')),
      quotaField('Storage limit of new accounts and groups in GB', policy.DefaultQuota,
        'Without a limit, one account can fill the drive.'),
      field('Most files of one account or group', {
        name: 'maxFiles',
        type: 'number',
        min: 1,
        max: 1e15,
        required: true,
        value: policy.MaxFiles,
      }, 'Folders, earlier versions and the trash count too.'),
      group('PeopleAddStores', 'Clouds, computers and webhooks',
        checkbox('stores', policy.PeopleAddStores,
          'People can keep their files in their own clouds and computers, and add webhooks',
          'Otherwise only administrators add these.')),
      group('PublicBuckets', 'S3',
        checkbox('buckets', policy.PublicBuckets, 'People can make their buckets public',
          'Without this, the buckets that are public now are closed too. You find them under Shares.')),
      field('Longest retention of S3 object lock in days', {
        name: 'retention',
        type: 'number',
        min: 1,
        max: 1e5,
        required: true,
        value: policy.MaxRetentionDays,
      }, 'Not even an administrator can delete a locked file early. A lower number ends no lock that exists.'),
      el('details', {},
        el('summary', {}, `Programs for older systems: ${policy.OlderProtocols.length > 0 ? 'on' : 'off'}`),
        group('OlderProtocols', 'Accept programs that were written for',
          ...OLDER_PROTOCOLS.map(([name, label, hint]) =>
            checkbox(name, policy.OlderProtocols.includes(name), label, hint)
          )),
        policy.OlderProtocols.includes('hifadhi')
          && el('p', {}, el('a', { href: '#files/hifadhi/' }, 'Show the files and instances of Hifadhi'))),
    ], [submit('Save')], async (values) => {
      await api.put('policy', changes(policy, {
        PublicAccess: values.access,
        Registration: 'registration' in values,
        DefaultQuota: quotaOf(values),
        MaxFiles: Number(values.maxFiles),
        PeopleAddStores: 'stores' in values,
        PublicBuckets: 'buckets' in values,
        MaxRetentionDays: Number(values.retention),
        OlderProtocols: OLDER_PROTOCOLS.map(([name]) => name).filter((name) => name in values),
      }));
      await reload();
      notify('The rules are saved.');
    });
    view.replaceChildren(intro('The rules apply to all servers at once.'),
      el('section', { class: 'card rules' }, choices));
  },
};

/** The members of `wanted` that differ from the policy, without those that a setting of a server decides. */
export const changes = (policy, wanted) =>
  Object.fromEntries(Object.entries(wanted)
    .filter(([member, value]) => !settingFor(policy, member) && String(value) !== String(policy[member])));

/** Says which setting decides a member of the policy; undefined if none does. */
export function settingNote(policy, member) {
  const fixed = settingFor(policy, member);
  return fixed
    && el('p', { class: 'hint' }, 'The setting ', el('code', {}, fixed.Setting), ` of ${fixed.Server} decides this.`);
}

const settingFor = (policy, member) => policy.Settings.find(({ Member }) => Member === member);
