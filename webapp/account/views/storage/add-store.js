// The dialogs that add a store or renew its credentials. Their `owner` is {scope, providers, refresh}: `scope` is
// {Space} or {IsShared: true}, and `providers` are those that this server offers.

import { el } from '../../../shared/dom.js';
import { sentence } from '../../../shared/format.js';
import { VERBATIM, button, cancelButton, copyButton, doneButton, field, form, openDialog,
  submit } from '../../../shared/forms.js';
import { helpLink } from '../../../shared/help.js';
import { drive, send } from '../../../shared/http.js';
import { icon, iconTile } from '../../../shared/icons.js';
import { t } from '../../../shared/language.js';
import { requireRecentSignIn } from '../../../shared/session.js';
import { rememberPlace, returnAddress } from '../../provider-trip.js';

const ROOT = new URL('../../../', import.meta.url).href;
const CLOUDS = drive('storage/clouds');
const SIGN_IN_HINT = t('A cloud account that you connect for your own files can also sign you in, until you remove '
  + 'it here.');
const NO_PORT = t(
  'This drive accepts no computers yet. Its operator must first open a port for them, with the setting '
    + 'APIDRIVE_MEMBER_TLS_PORT, and restart the server.',
);
const text = (label, name, attributes = {}) => field(label, { name, required: true, ...VERBATIM, ...attributes });
const secret = (label, name) => text(label, name, { type: 'password', autocomplete: 'new-password' });
const columns = (...fields) => el('div', { class: 'columns' }, fields);
const KINDS = {
  s3: {
    example: t('My bucket'),
    address: () => [
      text(t('Endpoint'), 'Url', { type: 'url', placeholder: 'https://s3.eu-west-1.amazonaws.com' }),
      columns(text(t('Bucket'), 'Bucket'),
        text(t('Region (optional)'), 'Region', { required: false, placeholder: 'us-east-1' })),
    ],
    credentials: () => columns(text(t('Key ID'), 'AccessKey'), secret(t('Secret key'), 'SecretKey')),
  },
  webdav: {
    example: t('My NAS'),
    address: () => [
      text(t('Address of a folder'), 'Url', { type: 'url', placeholder: 'https://nas.example.org/dav' }),
    ],
    credentials: () => columns(text(t('User name'), 'User'), secret(t('Password'), 'Password')),
  },
};

export function addStore({ scope, providers, refresh }) {
  const dialog = openDialog(scope.IsShared ? t('Add shared storage') : t('Add storage'));
  const addCloud = (kind) =>
    dialog.show(
      form([
        text(t('Name in this list'), 'Name', { maxlength: 64, placeholder: KINDS[kind].example }),
        ...KINDS[kind].address(),
        KINDS[kind].credentials(),
      ], [button(t('Back'), choose), submit(t('Test and add'))], async (values) => {
        await send('POST', CLOUDS, { ...scope, ...values, Kind: kind, Region: values.Region || undefined });
        dialog.close();
        await refresh();
      }),
    );
  const addAccount = (provider) =>
    requireRecentSignIn().then(() => connect(provider, scope),
      ({ message }) =>
        dialog.show(el('p', {}, sentence(message)), el('div', { class: 'buttons' }, button(t('Back'), choose))));
  function choose() {
    dialog.show(el('p', {}, t('Storage that you add gets only encrypted data, without file names.')),
      el('div', { class: 'kinds' },
        choice('screen', t('A computer'), async () => dialog.show(...await computer(scope, choose))),
        choice('bucket', t('An S3 bucket'), () => addCloud('s3')),
        choice('globe', t('A WebDAV server'), () => addCloud('webdav')),
        providers.map((provider) => choice('cloud', provider.Name, () => addAccount(provider)))),
      ...providers.length > 0 && !scope.IsShared ? [el('p', {}, SIGN_IN_HINT)] : []);
  }
  choose();
}

export const canReconnect = ({ Kind }, { providers }) => Kind in KINDS || providers.some((one) => one.Kind === Kind);

/** Asks for new credentials of a store, or sends the browser to its provider. */
export function reconnect({ Id, Kind, Name }, { scope, providers, refresh }) {
  if (!(Kind in KINDS)) {
    connect(providers.find((one) => one.Kind === Kind), scope);
    return;
  }
  const dialog = openDialog(t('Sign in to “{name}” again', { name: Name }));
  dialog.show(
    form([KINDS[Kind].credentials()], [cancelButton(dialog), submit(t('Test and save'))], async (values) => {
      await send('PUT', `${CLOUDS}/${Id}/credentials`, { ...scope, ...values });
      dialog.show(el('p', {}, t('That works. The list shows it within a minute.')), doneButton(dialog));
      await refresh();
    }),
  );
}

const choice = (picture, label, click) =>
  el('button', { type: 'button', class: 'choose', click }, iconTile(picture), el('span', { class: 'named' }, label),
    icon('right'));

/** Goes to the provider for consent. The server sends the browser back to this page. */
function connect({ Url }, { Space, IsShared }) {
  const query = new URLSearchParams({ ...IsShared ? { shared: 'true' } : { space: Space }, next: returnAddress() });
  rememberPlace();
  location.assign(`${Url}?${query}`);
}

/** The commands that add a computer, or why they would fail. */
async function computer({ Space, IsShared }, back) {
  const guide = el('p', {}, helpLink('docs/administer/desktops.html', t('More about lending disk space')));
  const obstacle = await send('GET', drive('storage/members'))
    .then(({ IsPortOpen }) => !IsPortOpen && NO_PORT, (failure) => sentence(failure.message));
  if (obstacle) {
    return [el('p', {}, obstacle), guide, el('div', { class: 'buttons' }, button(t('Back'), back))];
  }
  const commands = [
    `apidrive login ${ROOT.replace(/\/$/, '')}`,
    `apidrive member ${IsShared ? '--shared' : `--space ${Space}`} --size 100GB --path pieces`,
  ];
  return [
    el('p', {}, t('Run these commands on the computer, with the size and folder that you want to lend. Both ask for '
      + 'your password. The computer appears in the list, and stores files for as long as the second command runs.')),
    el('pre', { class: 'commands' }, commands.map((command) => el('span', {}, command))),
    guide,
    el('div', { class: 'buttons' }, button(t('Back'), back),
      copyButton(t('Copy commands'), commands.join(' && '), 'primary')),
  ];
}
