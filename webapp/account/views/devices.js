// The computers and phones whose sync apps use the account, and how to connect another.

import { driveName } from '../../shared/brand.js';
import { confirmWipe } from '../../shared/devices.js';
import { el } from '../../shared/dom.js';
import { button, cancelButton, copyField, doneButton, openDialog } from '../../shared/forms.js';
import { helpUrl } from '../../shared/help.js';
import { drive, send } from '../../shared/http.js';
import { iconTile } from '../../shared/icons.js';
import { rich, t } from '../../shared/language.js';
import { head, row, section, sectionHead } from '../../shared/parts.js';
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
  title: t('Devices'),
  icon: 'screen',
  async build({ session, reload }) {
    const all = (await send('GET', CREDENTIALS)).filter((one) => one.IsDevice).reverse();
    return [
      head(t('Devices'), t('Keep a folder on your computer in sync, and upload the photos of your phone.')),
      all.length > 0
      && section(sectionHead(t('Your devices'), t('Disconnect a device that you have lost, or do not recognise.')),
        el('ul', { class: 'rows' }, all.map((one) => deviceRow(one, reload)))),
      instructions(() => showCode(session.Account, reload)),
      section(
        sectionHead(t('Downloads'),
          t('The files that your devices, keys and browsers have read, also after you disconnect them.'),
          readersButton()),
      ),
    ];
  },
};

function deviceRow(device, reload) {
  const { Name, CreatedAt, UsedAt, EndsAt } = device;
  const contact = Date.now() - new Date(UsedAt).getTime() < RECENT
    ? t('Last contact just now')
    : t('Last contact {date}', { date: date(UsedAt) });
  const about = UsedAt
    ? `${contact} · ${t('connected {date}', { date: date(CreatedAt) })}`
    : t('Waiting for the app until {time}', { time: timeOfDay(EndsAt) });
  const disconnect = () =>
    confirmRevocation(device, {
      title: t('Disconnect “{name}”?', { name: Name }),
      effect: t('It stops syncing, and can no longer open your files. The files that it has downloaded stay on it.'),
      label: t('Disconnect'),
    }, reload);
  const erase = () =>
    confirmWipe(Name,
      () =>
        send('POST', drive(`account/devices/${device.Id}/wipe`)).then(reload).then(() => offerUndo(device.Id, Name)));
  return row({ tile: iconTile(/^(Android|iOS) /.test(Name) ? 'phone' : 'screen'), name: el('bdi', {}, Name), about },
    UsedAt && readsButton(device.Id, Name), UsedAt && undoIcon(device.Id, Name),
    button(t('Disconnect'), disconnect, '', Name), UsedAt && button(t('Disconnect and erase'), erase, '', Name));
}

function instructions(onScan) {
  const card = (picture, title, steps, action) =>
    el('div', { class: 'card connect' }, el('h3', {}, iconTile(picture), title),
      el('ol', {}, steps.map((step) => el('li', {}, step))), action);
  return section(
    sectionHead(t('Connect a device'), [
      t('{drive} works with the free Nextcloud apps.', { drive: driveName }),
      ' ',
      el('a', { href: helpUrl('docs/use/sync.html') }, t('Read the guide')),
    ]),
    el('div', { class: 'pair' },
      card('screen', t('Computer'), [
        t('Install the Nextcloud app for Windows, macOS or Linux.'),
        t('Log in with the address below.'),
        t('Confirm in the browser that opens.'),
      ], copyField(t('Address of this drive'), ADDRESS)),
      card('phone', t('Phone or tablet'), [
        t('Install the Nextcloud app for Android or iOS.'),
        t('Choose “Log in”, then the QR code symbol.'),
        t('Scan your code, or enter the address instead.'),
      ], button(t('Show QR code'), onScan, 'primary'))),
    el('p', { class: 'note' }, t('{drive} is not affiliated with Nextcloud.', { drive: driveName })),
  );
}

/** Shows a code until it is scanned or has expired. Closing the dialog ends a code that was not scanned. */
async function showCode(account, reload) {
  const dialog = openDialog(t('Connect a phone'));
  const conclude = (...text) => dialog.show(el('p', { role: 'status' }, text), doneButton(dialog, 'primary'));
  const created = await send('POST', drive('account/devices/code'))
    .catch((failure) => conclude(sentence(failure.message)));
  if (!created) {
    return;
  }
  const find = async () => (await send('GET', CREDENTIALS)).find((one) => one.Id === created.Id);
  dialog.show(el('p', {}, t('In the app, choose “Log in”, then the QR code symbol, and scan this code.')),
    qrCode(`nc://onetime-login/user:${account}&password:${created.Code}&server:${ADDRESS}`, t('QR code for the app'),
      t('Works once, within 10 minutes')),
    el('p', { class: 'notice' }, t('Do not show it to others: it gives access to all your files.')),
    el('div', { class: 'buttons' }, cancelButton(dialog)));
  const stop = poll(async () => {
    const device = await find();
    if (device?.UsedAt !== null) {
      stop();
      conclude(...device
        ? rich('{name} is connected. Continue on your phone.', { name: el('b', {}, el('bdi', {}, device.Name)) })
        : [t('This code has ended. Close this window, and show a new one.')]);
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
