// What a password reset or a former member has left, for the owner to keep or remove.

import { el } from '../../shared/dom.js';
import { date, plural } from '../../shared/format.js';
import { button, confirmAction, form, openDialog, option, submit } from '../../shared/forms.js';
import { drive, send } from '../../shared/http.js';
import { iconTile } from '../../shared/icons.js';
import { empty, head, paged, row } from '../../shared/parts.js';
import { isBucket, nameOf, subjectOf, termsOf } from '../../shared/shares.js';

const REVIEW = drive('account/review');
const RETENTION_GUIDE = new URL('../../docs/s3-object-lock.html#default-retention', import.meta.url).href;
const GONE = 'You cannot undo this.';
const PLACES = { servers: 'on the servers', members: 'on computers', clouds: 'in cloud storage',
  external: 'on computers and in cloud storage' };
const TOKENS = { token: 'Administrator’s token', writer: 'Token for uploads', link: 'Link to the admin page',
  'password-link': 'Password link for' };
const CREDENTIALS = { token: 'token', 'app-password': 'app password', 'access-key': 'access key', grant: 'app',
  link: 'admin link' };

const copies = (number) => (number === 1 ? '1 copy' : `${number} copies`);

function describeRule({ IsEnabled, Prefix, HasTagsOrSizes, Days, Date: day, NoncurrentDays, KeptVersions }) {
  const deleted = [Days && `files after ${plural(Days, 'day')}`, day && `files on and after ${day}`,
    (NoncurrentDays || KeptVersions) && 'earlier versions'].filter(Boolean).join(', and ');
  const where = `${Prefix ? `“${Prefix}…”` : 'Everywhere'}${HasTagsOrSizes ? ', by tag or size' : ''}`;
  return IsEnabled && `${where}: deletes ${deleted || 'markers or uploads'}`;
}

const describeRetention = ({ Name, Mode, Days }) => (Mode
  ? `“${Name}” locks new files for ${plural(Days, 'day')} (${Mode.toLowerCase()} mode)`
  : `“${Name}” does not lock new files`);

const describeSettings = ({ Space, Details }) => ['restore', `Settings of ${Space}`,
  [`Keeps versions for ${plural(Details.HistoryDays, 'day')}`, Details.Copies && copies(Details.Copies),
    Details.KeepsS3History === false && 'no versions of what S3 programs replace'].filter(Boolean).join(' · '),
  'The earlier numbers of versions and copies stay.'];

const describePolicy = ({ Registration, PublicAccess }) => (Registration
  ? ['people', 'Open registration', 'Anybody can create an account', 'Registration stays closed.']
  : ['globe', 'Access without signing in',
    `Anybody can ${PublicAccess === 'write' ? 'store and read' : 'read'} public files`, 'The earlier rule stays.']);

/** For each kind: its icon, its name, what it does, and what removing it means. */
const KINDS = {
  share: ({ Details }) => [Details.Kind === 'link' ? 'link' : 'people',
    Details.Path === '' ? `All files of ${Details.Space}, shared` : `“${nameOf(Details)}”, shared`,
    [isBucket(Details) ? `Others ${termsOf({ ...Details, With: 'others', State: 'active' })}`
      : `${subjectOf(Details)} ${termsOf({ ...Details, State: 'active' })}`,
      Details.Path && `${Details.Space}/${Details.Path}`].filter(Boolean).join(' · '),
    `The share ends. No file is deleted. ${GONE}`],
  store: ({ Name, Space, Details }) => [Details.Kind === 'member' ? 'screen' : 'cloud', `Storage “${Name}”`,
    [Details.Url, Details.Bucket, `for ${Space ?? 'all accounts'}`].filter(Boolean).join(' · '),
    'Its files move to the servers, and then the storage is removed.'],
  'storage-policy': ({ Space, Details: { DataPieces, ParityPieces, Location } }) => ['server',
    `Where the files of ${Space} are stored`,
    `${DataPieces > 1 ? `${DataPieces} + ${ParityPieces} pieces` : copies(ParityPieces + 1)} ${PLACES[Location]}`,
    'The files stay on the servers.'],
  settings: (item) => (item.Space ? describeSettings(item) : describePolicy(item.Details)),
  webhook: ({ Space, Details }) => ['globe',
    `Webhook for ${Details.Path ? `${Space}/${Details.Path}` : `all files of ${Space}`}`,
    `Sends the names of files to ${Details.Url}`, `The receiver gets no more events. ${GONE}`],
  lifecycle: ({ Name, Space, Details: { Rules, RuleCount } }) => ['clock', `Lifecycle rules of ${Space}/${Name}`,
    [...Rules.map(describeRule), RuleCount > Rules.length && plural(RuleCount - Rules.length, 'further rule')]
      .filter(Boolean).join(' · '), 'The rules are deleted, and delete no more files.'],
  'object-lock': ({ Space, Details: { Buckets = [] } }) => ['lock', `Object lock of the buckets in ${Space}`,
    el('span', {}, Buckets.map((bucket) => `${describeRetention(bucket)} · `),
      el('a', { href: RETENTION_GUIDE, target: '_blank' }, 'How to change this')), null],
  provider: ({ Name, Details, IsSuspended }) => ['key', `Single sign-on with ${Name}`,
    el('span', {}, `${Details.Url ?? Details.Issuer} · `,
      el('a', { href: '../admin/#settings/sign-on', target: '_blank' },
        'Check its settings, groups and linked accounts')),
    IsSuspended && 'Nobody signs in through it any more. The accounts stay.'],
  application: ({ Name, Details }) => ['globe', `App “${Name}”`, Details.RedirectUris.join(' · '),
    `The app loses the access that people have given it. ${GONE}`],
  email: ({ Name, Details }) => ['pen', `E-mail address ${Details.Email}`, `Can reset the password of ${Name}`,
    'The account stays without an e-mail address.'],
  token: ({ Name, Details }) => ['key', `${TOKENS[Details.Kind]} “${Name}”`, null, `It never works again. ${GONE}`],
  'encryption-key': () => ['lock', 'Your encryption password', 'Opens your encrypted spaces',
    'You choose a new one, and a member of each encrypted group must give you its key again.'],
  account: ({ Name, Details }) => ['people', `Account ${Name}`,
    Details.Registration ? 'Was not invited' : 'Was created, enabled, or given a password link or address',
    'The account is disabled and loses its password and keys. What it has set up is suspended. Its files stay.'],
  administrator: ({ Name }) => ['server', `Administrator ${Name}`, 'Can read all files, and reset passwords',
    `${Name} is no longer an administrator, and what this account has set up is suspended.`],
  member: ({ Name, Space }) => ['people', `${Name} is a member of ${Space}`, null, `${Name} leaves the group.`],
  role: ({ Name, Space, Details }) => ['people', `${Name} as ${Details.Role} of ${Space}`,
    'Got this role from a manager or an administrator', `${Name} stays outside the group.`],
  'join-token': ({ Details }) => ['server', 'A server was given a join token',
    `If you do not know the server ${Details.Server ?? ''}, an operator must expel it`, null],
};

export const review = {
  title: 'Review',
  icon: 'info',
  async build({ session, reload }) {
    if (session.ToReview === 0) {
      return [head('Review', null, el('a', { class: 'button primary', href: '../drive/' }, 'Go to your files')),
        empty('lock', 'Nothing is left to review', 'Everything that you kept works again.')];
    }
    const suspended = section('Suspended', 'These do not work until you keep them. Nothing has been deleted.',
      button('Remove all', () => confirmAction('Remove everything that is suspended?',
        `No file is deleted. ${GONE}`, 'Remove all', () => decide('remove', { IsAll: true }, reload))));
    const working = section('Still working', 'Remove any of these that you do not recognize.');
    const more = await paged(REVIEW, (items) => items.forEach((item) => {
      const part = item.IsSuspended ? suspended : working;
      part.hidden = false;
      part.querySelector('ul').append(itemRow(item, session, reload));
    }));
    return [head('Review', 'Keep what you recognize, and remove what an intruder or a former member has set up. '
      + 'If you had only forgotten your password, keep all, and let links keep their addresses.',
      button('Keep all', () => keepLinks('Keep everything?', { IsAll: true }, reload))), suspended, working, more];
  },
};

const decide = (decision, body, reload) => send('POST', `${REVIEW}/${decision}`, body).then(reload);

const section = (title, text, action) => el('section', { class: 'part', hidden: true },
  el('div', { class: 'head' }, el('div', {}, el('h2', {}, title), el('p', {}, text)), action),
  el('ul', { class: 'rows review' }));

function itemRow(item, session, reload) {
  const [picture, name, about, removal] = KINDS[item.Kind](item);
  const chosen = { Ids: [item.Id] };
  const keep = item.Kind === 'share' && item.Details.Kind === 'link'
    ? () => keepLinks('Keep this link?', chosen, reload)
    : () => decide('keep', chosen, reload).catch(({ message }) => openDialog('Not kept').show(el('p', {}, message)));
  const remove = () => confirmAction('Remove this?', `${name}. ${removal}`, 'Remove',
    () => decide('remove', chosen, reload));
  return row({ tile: iconTile(picture), name, about: [about, el('span', {}, originOf(item, session))] },
    button('Keep', keep, '', name), removal && button('Remove', remove, '', name));
}

/** For example "Set up 14 Dec with the app password “laptop”, from 203.0.113.7". */
function originOf({ Kind, CreatedAt, CreatedBy, CredentialKind, CredentialName, Client, Details }, session) {
  const unnamed = { password: 'the password', provider: 'single sign-on or a cloud account',
    'new-account': 'the account' };
  const credential = unnamed[CredentialKind] ?? `the ${CREDENTIALS[CredentialKind]} “${CredentialName}”`;
  const author = [session.Account, CredentialName, 'everybody'].includes(CreatedBy) ? '' : ` by ${CreatedBy}`;
  if (Kind === 'account' && Details.Registration) {
    return `Registered ${date(CreatedAt)} from ${Client}. Registration was opened${author} with ${credential}`;
  }
  const act = Details.IsWidened ? 'Perhaps a colleague’s share. Files were first moved, renamed or restored here'
    : 'Set up';
  return `${act} ${date(CreatedAt)}${author} with ${credential}, from ${Client}`;
}

function keepLinks(title, chosen, reload) {
  const dialog = openDialog(title);
  dialog.show(form([el('fieldset', {}, el('legend', {}, 'An intruder could have copied your links'),
    option('Give links new addresses', { type: 'radio', name: 'urls', value: 'new', checked: true },
      'The old addresses never work again. Send people the new ones.'),
    option('Keep their addresses', { type: 'radio', name: 'urls', value: 'same' },
      'Choose this if you only forgot your password.')),
  ], [button('Cancel', dialog.close), submit('Keep')], async ({ urls }) => {
    await decide('keep', { ...chosen, KeepsUrls: urls === 'same' }, reload);
    dialog.close();
  }));
}
