// The questions that come with the first account: whether the drive stays open to all, and how much others may store.

import { option } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { el } from '../../dom.js';
import { bytes, plural } from '../../format.js';
import { quotaField, quotaOf } from '../../quota.js';
import { changes, settingNote } from '../settings/rules.js';

const NO_QUESTION = { fields: [], policy: () => undefined, finish: async () => {} };

/**
 * Returns {fields, policy(values), finish(values)} for the form that creates an account: its further fields, the
 * policy to send with the account, and what to do once the account exists. People who register do not answer the
 * question, so it also comes with the first administrator.
 */
export async function claimQuestion(isForAdministrator) {
  const policy = await api.get('policy');
  if (policy.IsClaimed && (!isForAdministrator || (await api.get('accounts')).some((one) => one.IsAdministrator))) {
    return NO_QUESTION;
  }
  const [stored, { TotalBytes }] = await Promise.all([api.get('strangers'), api.get('storage')]);
  return {
    fields: [
      el('fieldset', {}, el('legend', {}, 'Who may store files without signing in?'),
        settingNote(policy, 'PublicAccess') ?? answers(policy)),
      stored.Addresses > 0
      && option('Delete what was stored without signing in', { type: 'checkbox', name: 'deleteStored' },
        `So far: ${describe(stored)}. You cannot undo this.`),
      isForAdministrator
      && quotaField('Storage limit of further accounts and groups in GB',
        policy.DefaultQuota ?? suggestedQuota(TotalBytes),
        `Without a limit, one account can fill all ${bytes(TotalBytes)}. You can change each limit under People.`),
    ],
    policy: (values) => changes(policy, chosenPolicy(policy, values, isForAdministrator)),
    finish: async (values) => 'deleteStored' in values && api.remove('strangers'),
  };
}

/** The form has no answer about strangers if a setting decides that. */
function chosenPolicy({ IsOpenNetwork }, values, hasQuotaField) {
  const quota = hasQuotaField ? { DefaultQuota: quotaOf(values) } : {};
  if (values.strangers === 'nobody') {
    return { ...quota, PublicAccess: IsOpenNetwork ? 'read' : 'none', OlderProtocols: [] };
  }
  return values.strangers ? { ...quota, PublicAccess: 'write' } : quota;
}

/** About a tenth: with its history and its deleted files, an account can take several times its quota. */
const suggestedQuota = (capacity) => Number((capacity / 10).toPrecision(1)) || null;

const answers = ({ IsOpenNetwork }) => [
  option('Nobody', { type: 'radio', name: 'strangers', value: 'nobody', checked: true },
    `${IsOpenNetwork ? '' : 'Reading also needs an account or a link. '}`
      + 'Programs for older systems are refused. You can change this under Settings.'),
  option('Anyone', { type: 'radio', name: 'strangers', value: 'anyone' },
    'Anyone who reaches this server can add and read public files, in a limited share of the storage.'),
];

function describe({ Files, Chunks, Bytes, Addresses }) {
  const kinds = [
    Files > 0 && plural(Files, 'file'),
    Chunks > 0 && plural(Chunks, 'piece of a file', 'pieces of files'),
  ];
  return [...kinds.filter(Boolean), `${bytes(Bytes)} from ${plural(Addresses, 'address', 'addresses')}`].join(', ');
}
