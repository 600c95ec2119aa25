// The dialog with a person's devices, keys and sessions, in which an administrator ends one of them.

import { browserName, confirmWipe } from '../../../shared/devices.js';
import { button, cancelButton, confirmAction, field, form, openDialog, select, submit,
  VERBATIM } from '../../../shared/forms.js';
import { helpLink } from '../../../shared/help.js';
import { offerUndo, undoButton } from '../../../shared/rewind/offers.js';
import * as api from '../../api.js';
import { el } from '../../dom.js';
import { ago } from '../../format.js';
import { readsButton } from '../activity/reads.js';

const key = (label) => ({ label, verb: 'Revoke', effect: 'Programs that use it are refused from now on.' });
// In the order of the list.
const KINDS = {
  device: { label: 'Device', verb: 'Disconnect', effect: 'It stops syncing. The files that it has stay on it.' },
  wipe: {
    label: 'Disconnected, not erased yet',
    verb: 'Do not erase',
    effect: 'It stays disconnected, and keeps the files that it has.',
  },
  'app-password': key('App password'),
  'access-key': key('Access key'),
  token: key('Token'),
  grant: key('Application'),
  session: { label: 'Session', verb: 'Sign out', effect: 'It must then sign in again.' },
};

export async function showClients({ Name, DisplayName }) {
  const path = `accounts/${Name}/clients`;
  const first = await api.get(path);
  const dialog = openDialog(`Devices, keys and sessions of ${DisplayName}`);
  const refresh = () => api.get(path).then(draw);
  function draw(clients) {
    const rows = Object.keys(KINDS).flatMap((kind) => clients.filter(({ Kind }) => Kind === kind))
      .map((client) => clientRow(client, `${path}/${client.Id}`, refresh));
    dialog.show(rows.length > 0
      ? el('ul', { class: 'invited clients' }, rows)
      : el('p', {}, 'No device, key or session uses this account.'),
      el('p', {}, helpLink('docs/use/stolen-laptop.html', 'If a laptop was stolen')),
      el('div', { class: 'buttons' }, button('Add an existing S3 key…', () => addKey(Name, refresh), 'quiet first'),
        button('Done', dialog.close)));
  }
  draw(first);
}

async function addKey(person, refresh) {
  const groups = (await api.get('accounts')).filter(({ Members }) => Members?.includes(person));
  const dialog = openDialog('Add an existing S3 key');
  dialog.show(
    form([
      el('p', {}, 'A program that moves in from another S3 server keeps its key, and changes only its endpoint. ',
        helpLink('docs/administer/move-from-s3.html', 'How to move in')),
      field('What is it for?', { name: 'Name', required: true, maxlength: 64, autocomplete: 'off' }),
      field('Key ID', { name: 'KeyId', required: true, minlength: 3, ...VERBATIM }),
      field('Secret', { name: 'Secret', required: true, minlength: 8, ...VERBATIM },
        'If it is short enough to guess, give the program a new key instead.'),
      select('Where', 'Space', [
        ['', `The buckets of ${person}`],
        ...groups.map(({ Name, DisplayName }) => [Name, `The buckets of ${DisplayName}`]),
      ]),
    ], [cancelButton(dialog), submit('Add key')], async ({ Space, ...values }) => {
      await api.post(`accounts/${person}/access-keys`, { ...values, ...Space && { Space } });
      dialog.close();
      await refresh();
    }),
  );
}

function clientRow({ Id, Kind, Name, Address, UsedAt }, path, refresh) {
  const { label, verb, effect } = KINDS[Kind];
  const name = Kind === 'session' ? browserName(Name) : Name;
  const about = [label, Address, UsedAt ? `last used ${ago(UsedAt)}` : 'never used'].filter(Boolean).join(' · ');
  const ended = () => refresh().then(() => Kind !== 'wipe' && offerUndo(Id, name));
  const end = () => confirmAction(`${verb} “${name}”?`, effect, verb, () => api.remove(path).then(ended));
  const erase = () => confirmWipe(name, () => api.post(`${path}/wipe`).then(ended));
  return el('li', {}, el('div', {}, el('bdi', {}, name), el('small', {}, about)),
    el('div', { class: 'buttons' }, Kind !== 'wipe' && readsButton(Id, name), UsedAt && undoButton(Id, name),
      button(verb, end, '', name), Kind === 'device' && UsedAt && button('Disconnect and erase', erase, '', name)));
}
