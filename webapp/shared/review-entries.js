// Describes the entries of the review.

import { displayName } from './display-names.js';
import { dayAndTime, plural } from './format.js';
import { grantOf } from './shares.js';

const PLACES = {
  servers: 'On the servers',
  members: 'On computers',
  clouds: 'In cloud storage',
  external: 'On computers and in cloud storage',
};
const UNNAMED = { password: 'Password', provider: 'Single sign-on or cloud account', none: 'No credential' };
const CREDENTIALS = {
  token: 'Token',
  'app-password': 'App password',
  'access-key': 'Access key',
  grant: 'App',
  device: 'Device',
  'password-link': 'Password link',
  link: 'Link to the admin page',
  writer: 'Writer token',
  'backup-token': 'Backup token',
};

/** Names a credential, for example "App password “laptop”". */
export const credentialTitle = (kind, name) => UNNAMED[kind] ?? `${CREDENTIALS[kind] ?? 'Credential'} “${name}”`;

const place = (space, path) => (path ? `${displayName(space)}/${path}` : `all files of ${displayName(space)}`);

/** For each kind: its title, its details, and what removing it does. */
const KINDS = {
  share: ({ Details }) => [
    `${Details.Kind === 'link' ? 'Link to' : 'Share of'} ${place(Details.Space, Details.Path)}`,
    grantOf(Details),
    Details.Kind === 'bucket' ? 'deletes the bucket’s policy and ACLs' : 'ends it for good',
  ],
  credential: ({ Name, Details }) => [
    credentialTitle(Details.Kind, Name),
    `For ${displayName(Details.Account) ?? 'the drive'}`,
    'ends it for good',
  ],
  account: ({ Name, Details }, since) => [
    `Account ${displayName(Name)}`,
    new Date(Details.AccountCreatedAt) < since
      ? 'An older account that was reset or enabled'
      : `Created ${dayAndTime(Details.AccountCreatedAt)}`,
    'locks the account, which ends its password, devices and keys',
  ],
  administrator: ({ Name }) => [
    `Administrator ${displayName(Name)}`,
    'Can open all files, and manage people',
    'makes it an ordinary account',
  ],
  member: ({ Name, Space, Details }) => [
    `${displayName(Name)} as ${Details.Role} of ${displayName(Space)}`,
    null,
    `takes ${displayName(Name)} out of the group`,
  ],
  email: ({ Name, Details }) => [
    `E-mail address ${Details.Email}`,
    `Can reset the password of ${displayName(Name)}`,
    'leaves the account without an address',
  ],
  'second-factor': ({ Name }) => [`Second factor of ${displayName(Name)}`, null, 'lets the password alone sign in'],
  'encryption-key': ({ Name }) => [
    `Encryption password of ${displayName(Name)}`,
    null,
    'deletes its key, so that each encrypted group must give access again',
  ],
  provider: ({ Name, Details }) => [
    `Single sign-on with ${Name}`,
    Details.Url ?? Details.Issuer,
    'turns it off for all people until its settings are saved again',
  ],
  store: ({ Name, Space, Details }) => [
    `Storage “${Name}” for ${displayName(Space) ?? 'all accounts'}`,
    [Details.Url, Details.Bucket, Details.AllowsSignIn && 'Also signs in'].filter(Boolean).join(' · '),
    'first moves its files to other storage',
  ],
  'storage-policy': ({ Space, Details }) => [
    `Where the files of ${displayName(Space)} are stored`,
    PLACES[Details.Location],
    'moves the files to the servers',
  ],
  webhook: ({ Space, Details }) => [
    `Webhook for ${place(Space, Details.Path)}`,
    `Sends the names of files to ${Details.Url}`,
    'deletes it',
  ],
  application: ({ Name, Details }) => [
    `Registered app “${Name}”`,
    Details.RedirectUris.join(' · '),
    'ends the access that people have given it',
  ],
  lifecycle: ({ Name, Space }) => [
    `Lifecycle rules of ${displayName(Space)}/${Name}`,
    'Can delete files',
    'deletes the rules',
  ],
  'object-lock': ({ Name, Space, Details: { Mode, Days } }) => [
    `Default retention of ${displayName(Space)}/${Name}`,
    Mode && `Locks new files for ${plural(Days, 'day')} (${Mode.toLowerCase()} mode)`,
    'leaves new files unlocked',
  ],
  'join-token': ({ Details }) => [
    'Join token',
    Details.Server ? `Used by the server ${Details.Server}` : 'Not used',
    Details.Server ? 'is not possible: an operator must expel the server' : 'deletes it',
  ],
};

/** The account and credential that made an entry, for example "ada · App password “laptop”". */
export const makerOf = ({ CreatedBy, CredentialKind, CredentialName }) =>
  `${displayName(CreatedBy)} · ${credentialTitle(CredentialKind, CredentialName)}`;

/** Returns an entry as an item of a `tickList`, with its `id`. `since` is the Date at which the review begins. */
export function describe(entry, since) {
  const [label, details, removal] = KINDS[entry.Kind](entry, since);
  const made = `Made ${dayAndTime(entry.CreatedAt)} by ${makerOf(entry)}`;
  return {
    id: entry.Id,
    label,
    hints: [details, entry.Client ? `${made} · from ${entry.Client}` : made, `Removing ${removal}.`],
  };
}
