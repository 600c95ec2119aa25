// The computers and phones whose sync apps use the account, and how to connect another.

import { confirmWipe } from '../../shared/devices.js';
import { el } from '../../shared/dom.js';
import { button, copyField, doneButton, openDialog } from '../../shared/forms.js';
import { helpUrl } from '../../shared/help.js';
import { drive, send } from '../../shared/http.js';
import { iconTile } from '../../shared/icons.js';
import { head, row } from '../../shared/parts.js';
import { poll } from '../../shared/poll.js';
import { qrCode } from '../../shared/qr.js';
import { readersButton, readsButton } from '../../shared/reads.js';
import { offerUndo, undoIcon } from '../../shared/rewind/offers.js';
import { date, sentence, timeOfDay } from '../../shared/format.js';
import { CREDENTIALS, confirmRevocation } from './revocation.js';

const ADDRESS = new URL('../..', import.meta.url).href.replace(/\/$/, '');
const SCAN_CHECK = 1_500; // ms between two checks whether the phone has scanned the code
const RECENT = 180_000; // ms; a running app asks twice a minute, and the server records that once a minute

/** @type {import('../main.js').View} */
export const devices = {
  title: 'Devices',
  icon: 'screen',
  async build({ session, reload }) {
    const all = (await send('GET', CREDENTIALS)).filter((one) => one.IsDevice).reverse();
    return [
      head('Devices', 'Keep a folder on your computer in sync, and upload the photos of your phone.'),
      all.length > 0
      && el('section', { class: 'part' },
        el('div', { class: 'head' },
          el('div', {}, el('h2', {}, 'Your devices'),
            el('p', {}, 'Disconnect a device that you have lost, or do not recognize.'))),
        el('ul', { class: 'rows' }, all.map((one) => deviceRow(one, reload)))),
      instructions(() => showCode(session.Account, reload)),
      el('section', { class: 'part' },
        el('div', { class: 'head' },
          el('div', {}, el('h2', {}, 'Downloads'),
            el('p', {}, 'The files that your devices, keys and browsers have read, also after you disconnect them.')),
          readersButton())),
    ];
  },
};

function deviceRow(device, reload) {
  const { Name, CreatedAt, UsedAt, EndsAt } = device;
  const contact = Date.now() - new Date(UsedAt).getTime() < RECENT ? 'just now' : date(UsedAt);
  const about = UsedAt
    ? `Last contact ${contact} · connected ${date(CreatedAt)}`
    : `Waiting for the app until ${timeOfDay(EndsAt)}`;
  const disconnect = () =>
    confirmRevocation(device, 'Disconnect',
      'It stops syncing, and can no longer open your files. The files that it has downloaded stay on it.', reload);
  const erase = () =>
    confirmWipe(Name,
      () =>
        send('POST', drive(`account/devices/${device.Id}/wipe`)).then(reload).then(() => offerUndo(device.Id, Name)));
  return row({ tile: iconTile(/^(Android|iOS) /.test(Name) ? 'phone' : 'screen'), name: el('bdi', {}, Name), about },
    UsedAt && readsButton(device.Id, Name), UsedAt && undoIcon(device.Id, Name),
    button('Disconnect', disconnect, '', Name), UsedAt && button('Disconnect and erase', erase, '', Name));
}

function instructions(onScan) {
  const card = (picture, title, steps, action) =>
    el('div', { class: 'card connect' }, el('h3', {}, iconTile(picture), title),
      el('ol', {}, steps.map((step) => el('li', {}, step))), action);
  return el('section', { class: 'part' },
    el('div', { class: 'head' },
      el('div', {}, el('h2', {}, 'Connect a device'),
        el('p', {}, 'API Drive works with the free Nextcloud apps. ',
          el('a', { href: helpUrl('docs/use/sync.html') }, 'Read the guide')))),
    el('div', { class: 'pair' },
      card('screen', 'Computer', [
        'Install the Nextcloud app for Windows, macOS or Linux.',
        'Log in with the address below.',
        'Confirm in the browser that opens.',
      ], copyField('Address of this drive', ADDRESS)),
      card('phone', 'Phone or tablet', [
        'Install the Nextcloud app for Android or iOS.',
        'Choose “Log in”, then the QR code symbol.',
        'Scan your code, or enter the address instead.',
      ], button('Show QR code', onScan, 'primary'))),
    el('p', { class: 'note' }, 'API Drive is not affiliated with Nextcloud.'));
}

/** Shows a code until it is scanned or has expired. Closing the dialog ends a code that was not scanned. */
async function showCode(account, reload) {
  const dialog = openDialog('Connect a phone');
  const conclude = (...text) => dialog.show(el('p', { role: 'status' }, text), doneButton(dialog, 'primary'));
  const created = await send('POST', drive('account/devices/code'))
    .catch((failure) => conclude(sentence(failure.message)));
  if (!created) {
    return;
  }
  const find = async () => (await send('GET', CREDENTIALS)).find((one) => one.Id === created.Id);
  dialog.show(el('p', {}, 'In the app, choose “Log in”, then the QR code symbol, and scan this code.'),
    qrCode(`nc://onetime-login/user:${account}&password:${created.Code}&server:${ADDRESS}`, 'QR code for the app',
      'Works once, within 10 minutes'),
    el('p', { class: 'notice' }, 'Do not show it to others: it gives access to all your files.'),
    el('div', { class: 'buttons' }, button('Cancel', dialog.close)));
  const stop = poll(async () => {
    const device = await find();
    if (device?.UsedAt !== null) {
      stop();
      conclude(...device
        ? [el('b', {}, el('bdi', {}, device.Name)), ' is connected. Continue on your phone.']
        : ['This code has ended. Close this window, and show a new one.']);
    }
  }, SCAN_CHECK, () => {});
  await dialog.closed;
  stop();
  try {
    if ((await find())?.UsedAt === null) {
      await send('DELETE', `${CREDENTIALS}/${created.Id}`);
    }
  } finally {
    await reload(); // shows a code that could not be ended
  }
}
