// App passwords, tokens and access keys: what programs use in place of the account's password.

import { el } from '../../shared/dom.js';
import { button, copyField, doneButton, endField, endsAt, field, form, iconButton, openDialog,
  submit } from '../../shared/forms.js';
import { helpLink } from '../../shared/help.js';
import { send } from '../../shared/http.js';
import { iconTile } from '../../shared/icons.js';
import { head, row } from '../../shared/parts.js';
import { readsButton } from '../../shared/reads.js';
import { undoButton } from '../../shared/rewind/offers.js';
import { date, sentence, until } from '../../shared/format.js';
import { acceptedBuckets } from './accepted-buckets.js';
import { describeLimit, limitFields, limitOf } from './limit.js';
import { CREDENTIALS, confirmRevocation } from './revocation.js';

const KINDS = [
  {
    id: 'app-password',
    title: 'App passwords',
    noun: 'app password',
    use: 'For apps that ask for a name and a password, such as Finder or Windows Explorer.',
    user: 'Name',
    secret: 'Password',
    address: { label: 'WebDAV address', url: new URL('../../dav/', import.meta.url).href },
  },
  { id: 'token', title: 'Tokens', noun: 'token', use: 'For scripts and the command line.', secret: 'Token' },
  {
    id: 'access-key',
    title: 'Access keys',
    noun: 'access key',
    use: 'For S3 programs. Your top folders are the buckets, unless their names have spaces or accents.',
    user: 'Key ID',
    secret: 'Secret',
    address: { label: 'Endpoint', url: new URL('../../s3', import.meta.url).href },
  },
];

/** @type {import('../main.js').View} */
export const apps = {
  title: 'Apps and keys',
  icon: 'key',
  async build({ session: { Account: account }, reload }) {
    const all = await send('GET', CREDENTIALS);
    const grants = all.filter((one) => one.Kind === 'grant');
    return [
      head('Apps and keys', 'Give programs one of these instead of your password, with only what they need.'),
      grants.length > 0
      && el('section', { class: 'part' },
        el('div', { class: 'head' },
          el('div', {}, el('h2', {}, 'Connected apps'), el('p', {}, 'You allowed these apps to use your account.'))),
        // shows no expiry, because each use extends it
        el('ul', { class: 'rows' }, grants.map((one) => credentialRow({ ...one, EndsAt: null }, reload)))),
      ...KINDS.map((kind) =>
        el('section', { class: 'part' },
          el('div', { class: 'head' }, el('div', {}, el('h2', {}, kind.title), el('p', {}, kind.use)),
            button(`New ${kind.noun}`, () => create(kind, account, reload))),
          kind.address && copyField(kind.address.label, kind.address.url),
          el('ul', { class: 'rows' },
            all.filter((one) => one.Kind === kind.id && !one.IsDevice)
              .map((one) => credentialRow(one, reload, describeLimit(one, account)))))
      ),
      await acceptedBuckets(reload),
    ];
  },
};

function credentialRow({ Id, Kind, Name, CreatedAt, UsedAt, EndsAt, IsFolderMissing }, reload, limit) {
  const use = [
    Kind === 'access-key' && `Key ID ${Id}`,
    `Created ${date(CreatedAt)}`,
    UsedAt ? `last used ${date(UsedAt)}` : 'never used',
    until(EndsAt),
  ].filter(Boolean).join(' · ');
  const about = [
    limit && el('span', { class: 'limit' }, limit),
    IsFolderMissing
    && el('span', { class: 'limit error' }, 'Does not work: its folder was renamed, moved or deleted.'),
    use,
  ];
  const remove = () =>
    confirmRevocation({ Id, Name }, 'Delete',
      'Programs that use it can no longer open your files. You cannot undo this.', reload);
  return row({ tile: iconTile('key'), name: Name, about }, UsedAt && readsButton(Id, Name),
    UsedAt && undoButton(Id, Name), iconButton('delete', 'Delete', Name, remove));
}

async function create(kind, account, reload) {
  const dialog = openDialog(`New ${kind.noun}`);
  const limit = await limitFields(account, kind.id === 'access-key').catch((failure) => {
    dialog.show(el('p', { class: 'error', role: 'alert' }, sentence(failure.message)));
  });
  if (!limit) {
    return;
  }
  dialog.show(
    form([
      el('div', { class: 'columns' },
        field('What is it for?', {
          name: 'name',
          required: true,
          maxlength: 64,
          autocomplete: 'off',
          placeholder: 'My laptop',
        }), endField()),
      ...limit,
    ], [button('Cancel', dialog.close), submit(`Create ${kind.noun}`)], async ({ name, days, ...values }) => {
      const credential = await send('POST', CREDENTIALS, {
        Kind: kind.id,
        Name: name.trim(),
        EndsAt: endsAt(days),
        ...limitOf(values),
      });
      dialog.show(el('p', {}, `Copy the ${kind.secret.toLowerCase()} now: it is not shown again.`),
        kind.address && copyField(kind.address.label, kind.address.url),
        kind.user && copyField(kind.user, credential.User), copyField(kind.secret, credential.Secret, 'primary'),
        kind.id === 'access-key'
          && el('p', {}, 'Choose path-style addresses, and any region. ',
            helpLink('docs/use/s3.html', 'How to set up S3 programs')), doneButton(dialog));
      await reload();
    }),
  );
}
