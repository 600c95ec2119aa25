// Describes the entries of the security check.

import { displayName, placeOf } from './display-names.js';
import { dayAndTime } from './format.js';
import { t } from './language.js';
import { grantOf } from './shares.js';

const PLACES = {
  servers: t('On the servers'),
  members: t('On computers'),
  clouds: t('In cloud storage'),
  external: t('On computers and in cloud storage'),
};
const CREDENTIALS = {
  password: () => t('Password'),
  provider: () => t('Single sign-on or cloud account'),
  none: () => t('No credential'),
  token: (name) => t('Token “{name}”', { name }),
  'app-password': (name) => t('App password “{name}”', { name }),
  'access-key': (name) => t('Access key “{name}”', { name }),
  grant: (name) => t('App “{name}”', { name }),
  device: (name) => t('Device “{name}”', { name }),
  'password-link': (name) => t('Password link “{name}”', { name }),
  link: (name) => t('Link to the admin page “{name}”', { name }),
  writer: (name) => t('Upload token “{name}”', { name }),
  'backup-token': (name) => t('Backup token “{name}”', { name }),
};

/** Names a credential, for example "App password “laptop”". */
export const credentialTitle = (kind, name) => CREDENTIALS[kind]?.(name) ?? t('Credential “{name}”', { name });

const ENDS_IT = t('Removing ends it for good.');
const DELETES_IT = t('Removing deletes it.');

function shareTitle({ Kind, Space, Path }) {
  const name = displayName(Space);
  const place = placeOf({ Space, Path });
  if (Kind === 'link') {
    return Path ? t('Link to {place}', { place }) : t('Link to all files of {name}', { name });
  }
  return Path ? t('Share of {place}', { place }) : t('Share of all files of {name}', { name });
}

const memberTitle = (role, name, group) =>
  ({
    viewer: t('{name} as viewer of {group}', { name, group }),
    editor: t('{name} as editor of {group}', { name, group }),
    manager: t('{name} as manager of {group}', { name, group }),
  })[role];

const retentionText = (mode, days) => (mode === 'COMPLIANCE'
  ? t('Locks new files for {days, plural, one {# day} other {# days}} (compliance mode)', { days })
  : t('Locks new files for {days, plural, one {# day} other {# days}} (governance mode)', { days }));

/** For each kind: its title, its details, and what removing it does. */
const KINDS = {
  share: ({ Details }) => [
    shareTitle(Details),
    grantOf(Details),
    Details.Kind === 'bucket' ? t('Removing deletes the bucket’s policy and ACLs.') : ENDS_IT,
  ],
  credential: ({ Name, Details }) => [
    credentialTitle(Details.Kind, Name),
    Details.Account ? t('For {name}', { name: displayName(Details.Account) }) : t('For the drive'),
    ENDS_IT,
  ],
  account: ({ Name, Details }, since) => [
    t('Account {name}', { name: displayName(Name) }),
    new Date(Details.AccountCreatedAt) < since
      ? t('An older account that was reset or enabled')
      : t('Created {time}', { time: dayAndTime(Details.AccountCreatedAt) }),
    t('Removing locks the account, which ends its password, devices and keys.'),
  ],
  administrator: ({ Name }) => [
    t('Administrator {name}', { name: displayName(Name) }),
    t('Can open all files, and manage people'),
    t('Removing makes it an ordinary account.'),
  ],
  member: ({ Name, Space, Details }) => [
    memberTitle(Details.Role, displayName(Name), displayName(Space)),
    null,
    t('Removing takes {name} out of the group.', { name: displayName(Name) }),
  ],
  email: ({ Name, Details }) => [
    t('E-mail address {address}', { address: Details.Email }),
    t('Can reset the password of {name}', { name: displayName(Name) }),
    t('Removing leaves the account without an address.'),
  ],
  'second-factor': ({ Name }) => [
    t('Second factor of {name}', { name: displayName(Name) }),
    null,
    t('Removing lets the password alone sign in.'),
  ],
  'encryption-key': ({ Name }) => [
    t('Encryption password of {name}', { name: displayName(Name) }),
    null,
    t('Removing deletes its key, so that each encrypted group must give access again.'),
  ],
  provider: ({ Name, Details }) => [
    t('Single sign-on with {name}', { name: Name }),
    Details.Url ?? Details.Issuer,
    t('Removing turns it off for all people until its settings are saved again.'),
  ],
  store: ({ Name, Space, Details }) => [
    Space
      ? t('Storage “{name}” for {owner}', { name: Name, owner: displayName(Space) })
      : t('Storage “{name}” for all accounts', { name: Name }),
    [Details.Url, Details.Bucket, Details.AllowsSignIn && t('Also signs in')].filter(Boolean).join(' · '),
    t('Removing first moves its files to other storage.'),
  ],
  'storage-policy': ({ Space, Details }) => [
    t('Where the files of {name} are stored', { name: displayName(Space) }),
    PLACES[Details.Location],
    t('Removing moves the files to the servers.'),
  ],
  webhook: ({ Space, Details: { Path, Url } }) => [
    Path
      ? t('Webhook for {place}', { place: placeOf({ Space, Path }) })
      : t('Webhook for all files of {name}', { name: displayName(Space) }),
    t('Sends the names of files to {address}', { address: Url }),
    DELETES_IT,
  ],
  application: ({ Name, Details }) => [
    t('Registered app “{name}”', { name: Name }),
    Details.RedirectUris.join(' · '),
    t('Removing ends the access that people have given it.'),
  ],
  lifecycle: ({ Name, Space }) => [
    t('Lifecycle rules of {place}', { place: placeOf({ Space, Path: Name }) }),
    t('Can delete files'),
    t('Removing deletes the rules.'),
  ],
  'object-lock': ({ Name, Space, Details: { Mode, Days } }) => [
    t('Default retention of {place}', { place: placeOf({ Space, Path: Name }) }),
    Mode && retentionText(Mode.toUpperCase(), Days),
    t('Removing leaves new files unlocked.'),
  ],
  'join-token': ({ Details }) => [
    t('Join token'),
    Details.Server ? t('Used by the server {name}', { name: Details.Server }) : t('Not used'),
    Details.Server ? t('Removing is not possible: an operator must expel the server.') : DELETES_IT,
  ],
};

/** The account and credential that made an entry, for example "ada · App password “laptop”". */
export const makerOf = ({ CreatedBy, CredentialKind, CredentialName }) =>
  `${displayName(CreatedBy)} · ${credentialTitle(CredentialKind, CredentialName)}`;

/** Returns an entry as an item of a `tickList`, with its `id`. `since` is the Date at which the check begins. */
export function describe(entry, since) {
  const [label, details, removal] = KINDS[entry.Kind](entry, since);
  const made = t('Made {time} by {maker}', { time: dayAndTime(entry.CreatedAt), maker: makerOf(entry) });
  const origin = entry.Client && t('from {address}', { address: entry.Client });
  return {
    id: entry.Id,
    label,
    hints: [details, [made, origin].filter(Boolean).join(' · '), removal],
  };
}
