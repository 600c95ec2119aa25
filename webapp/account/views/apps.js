// App passwords, tokens and access keys: what programs use in place of the account's password.

import { el } from '../../shared/dom.js';
import { button, cancelButton, copyField, doneButton, endField, endsAt, errorLine, field, form, iconButton, openDialog,
  submit } from '../../shared/forms.js';
import { drive, send } from '../../shared/http.js';
import { iconTile } from '../../shared/icons.js';
import { t } from '../../shared/language.js';
import { head, row, section, sectionHead } from '../../shared/parts.js';
import { readsButton } from '../../shared/reads.js';
import { undoIcon } from '../../shared/rewind/offers.js';
import { until } from '../../shared/format.js';
import { acceptedBuckets } from './accepted-buckets.js';
import { describeLimit, limitFields, limitOf } from './limit.js';
import { CREDENTIALS, confirmRevocation, createdText, usedText } from './revocation.js';
import { s3Endpoint, s3Programs } from './s3-programs.js';

const KINDS = [
  {
    id: 'app-password',
    title: t('App passwords'),
    add: t('New app password'),
    create: t('Create app password'),
    copy: t('Copy the password now: it is not shown again.'),
    use: t('For apps that ask for a name and a password, such as Finder or Windows Explorer.'),
    user: t('Name'),
    secret: t('Password'),
    address: t('WebDAV address'),
  },
  {
    id: 'token',
    title: t('Tokens'),
    add: t('New token'),
    create: t('Create token'),
    copy: t('Copy the token now: it is not shown again.'),
    use: t('For scripts and the command line.'),
    secret: t('Token'),
  },
  {
    id: 'access-key',
    title: t('Access keys'),
    add: t('New access key'),
    create: t('Create access key'),
    copy: t('Copy the secret now: it is not shown again.'),
    use: t('For S3 programs. Your top folders are the buckets, unless their names have spaces or accents.'),
    user: t('Key ID'),
    secret: t('Secret'),
    address: t('Endpoint'),
  },
];

/** @type {import('../main.js').View} */
export const apps = {
  title: t('Apps and keys'),
  icon: 'key',
  async build({ session: { Account: account }, reload }) {
    const [all, { S3Address }] = await Promise.all([send('GET', CREDENTIALS), send('GET', drive('account'))]);
    const urls = { 'app-password': new URL('../../dav/', import.meta.url).href, 'access-key': s3Endpoint(S3Address) };
    const grants = all.filter((one) => one.Kind === 'grant');
    return [
      head(t('Apps and keys'), t('Give programs one of these instead of your password, with only what they need.')),
      grants.length > 0
      && section(sectionHead(t('Connected apps'), t('You allowed these apps to use your account.')),
        // shows no expiry, because each use extends it
        el('ul', { class: 'rows' }, grants.map((one) => credentialRow({ ...one, EndsAt: null }, reload)))),
      ...KINDS.map((kind) =>
        section(
          sectionHead(kind.title, kind.use, button(kind.add, () => create(kind, urls[kind.id], account, reload))),
          urls[kind.id] && copyField(kind.address, urls[kind.id]),
          el('ul', { class: 'rows' },
            all.filter((one) => one.Kind === kind.id && !one.IsDevice)
              .map((one) => credentialRow(one, reload, describeLimit(one, account)))),
        )
      ),
      await acceptedBuckets(reload),
    ];
  },
};

function credentialRow({ Id, GivenId, Kind, Name, CreatedAt, UsedAt, EndsAt, IsFolderMissing }, reload, limit) {
  const use = [
    Kind === 'access-key' && t('Key ID {id}', { id: GivenId ?? Id }),
    createdText(CreatedAt),
    usedText(UsedAt),
    until(EndsAt),
  ].filter(Boolean).join(' · ');
  const about = [
    limit && el('span', { class: 'limit' }, limit),
    IsFolderMissing
    && el('span', { class: 'limit error' }, t('Does not work: its folder was renamed, moved or deleted.')),
    use,
  ];
  const remove = () =>
    confirmRevocation({ Id, Name }, {
      title: t('Delete “{name}”?', { name: Name }),
      effect: t('Programs that use it can no longer open your files. You cannot undo this.'),
      label: t('Delete'),
    }, reload);
  return row({ tile: iconTile('key'), name: Name, about }, UsedAt && readsButton(Id, Name),
    UsedAt && undoIcon(Id, Name), iconButton('delete', t('Delete'), Name, remove));
}

async function create(kind, url, account, reload) {
  const dialog = openDialog(kind.add);
  const limit = await limitFields(account, kind.id === 'access-key').catch((failure) => {
    dialog.show(errorLine(failure));
  });
  if (!limit) {
    return;
  }
  dialog.show(
    form([
      el('div', { class: 'columns' },
        field(t('What is it for?'), {
          name: 'name',
          required: true,
          maxlength: 64,
          autocomplete: 'off',
          placeholder: t('My laptop'),
        }), endField()),
      ...limit,
    ], [cancelButton(dialog), submit(kind.create)], async ({ name, days, ...values }) => {
      const credential = await send('POST', CREDENTIALS, {
        Kind: kind.id,
        Name: name.trim(),
        EndsAt: endsAt(days),
        ...limitOf(values),
      });
      dialog.show(el('p', {}, kind.copy), url && copyField(kind.address, url),
        kind.user && copyField(kind.user, credential.User), copyField(kind.secret, credential.Secret, 'primary'),
        kind.id === 'access-key' && url && s3Programs(url, credential, limitOf(values).Path), doneButton(dialog));
      await reload();
    }),
  );
}
