// The S3 bucket that keeps the large files of the drive: naming it, its state, and moving the files back.

import { bytes, exactTime, portion, sentence } from '../../../shared/format.js';
import { VERBATIM, button, confirmAction, field, form, openDialog, option, submit } from '../../../shared/forms.js';
import { drive, send } from '../../../shared/http.js';
import { poll } from '../../../shared/poll.js';
import { card, el, facts, intro, meter, pill, sideBySide } from '../../dom.js';
import { plural } from '../../format.js';
import { morphChildren } from '../../morph.js';
import { pollStatus } from '../../poll-status.js';

const STORE = drive('storage/object-store');
const INTERVAL = 2_000; // ms

export const objectStore = {
  title: 'Object store',
  help: 'docs/administer/object-store.html',
  async show(view, { attempt, reload }) {
    const first = await send('GET', STORE);
    const purpose = 'Private files of 1 MiB or more can be kept in an S3 bucket, so that the drive can outgrow the '
      + 'disks of its servers.';
    if (isUnset(first)) {
      view.replaceChildren(intro(purpose), el('div', { class: 'object-store' }, setUpCard(reload)));
      return null;
    }
    const { status, onEnd } = pollStatus(attempt);
    const live = el('div', { class: 'object-store' }, statusCard(first, reload));
    view.replaceChildren(intro(purpose, status), live);
    return poll(async () => {
      const fresh = await send('GET', STORE);
      return isUnset(fresh) ? view.isConnected && reload() : morphChildren(live, [statusCard(fresh, reload)]);
    }, INTERVAL, onEnd('store'));
  },
};

const isUnset = ({ Store, IsSetByOperator }) => !Store && !IsSetByOperator;

const setUpCard = (reload) =>
  card('No object store is set',
    storeForm(null, [
      el('p', {}, 'When you save, large files move to this bucket, encrypted, and are then as safe as that store. '
        + 'Use the bucket for nothing else.'),
    ], reload));

function statusCard(status, reload) {
  const { Store, StoredBytes, OwnPolicies, IsSetByOperator, LacksPieces } = status;
  return card(headline(Store),
    el('div', { class: 'stack' }, el('p', {}, promise(status)),
      Store?.FailingSince
        && el('p', { class: 'bad', 'data-key': 'failure' },
          `The store has not worked since ${exactTime(Store.FailingSince)}. ${sentence(Store.Error)} `,
          'Its files cannot be read until it is back.'),
      LacksPieces
        && el('p', { class: 'bad', 'data-key': 'lacking' },
          'The bucket lacks parts of files, so these can be neither read nor moved. ', el('code', {}, 'apidrive fsck'),
          ' names them.'), progress(status),
      Store && facts([
        ['State', Store.FailingSince ? pill('Not working', 'bad') : pill('Working')],
        ['Address', Store.Settings.Url],
        ['Bucket', Store.Settings.Bucket],
        ['Region', Store.Settings.Region],
        ['Files and versions there', bytes(StoredBytes)],
        ['Exceptions', OwnPolicies > 0 ? `${plural(OwnPolicies, 'space')} where another place was chosen` : null],
      ]), IsSetByOperator
      ? el('p', { class: 'hint' }, 'You cannot change this here, because the operator has named the store with ',
        el('code', {}, 'APIDRIVE_OBJECT_STORE_URL'), ' in the settings of this server.')
      : actions(Store, reload)));
}

function headline(store) {
  if (!store) {
    return 'The object store is not in use yet';
  }
  return store.State === 'removing' ? 'Files move back to the servers' : 'Large files go to the object store';
}

function promise({ Store, StoredBytes }) {
  if (!Store) {
    return 'The server is testing the store. If that fails, the overview says why.';
  }
  if (Store.State !== 'removing') {
    return 'Large files are now as safe as that store.';
  }
  return StoredBytes > 0
    ? 'Keep the bucket until it disappears from this page.'
    : 'All files are back. Keep the bucket until it disappears from this page: the drive empties it when the restore '
      + 'window has passed.';
}

const progress = ({ StoredBytes, IncomingBytes, OutgoingBytes }) => [
  IncomingBytes > 0
  && el('div', { 'data-key': 'incoming' }, el('b', {}, 'Moving files there'),
    meter(StoredBytes, StoredBytes + IncomingBytes, portion(StoredBytes, StoredBytes + IncomingBytes))),
  OutgoingBytes > 0
  && el('p', { 'data-key': 'outgoing' }, el('b', {}, 'Moving files out: '), `${bytes(OutgoingBytes)} left`),
];

/** The key renews the buttons, and so their listeners, when the store has changed. */
const actions = (store, reload) =>
  el('div', { class: 'row', 'data-key': JSON.stringify([store.State === 'removing', store.Settings]) },
    store.State === 'removing'
      ? button('Use the store again', () => change('Use the store again', store, reload))
      : [
        button('Change address or keys', () => change('Change address or keys', store, reload)),
        button('Move back to the servers', () => moveBack(reload)),
      ]);

function change(title, store, reload) {
  const dialog = openDialog(title);
  dialog.show(storeForm(store.Settings, [
    el('p', { class: 'hint' },
      'The drive copies nothing to another bucket, so copy all objects there: now, and again after you have saved.'),
    option('The old bucket is lost', { type: 'checkbox', name: 'AcceptsMissing' },
      'Accept a bucket that lacks the files. Only a backup brings them back.'),
  ], () => {
    dialog.close();
    return reload();
  }));
}

const moveBack = (reload) =>
  confirmAction('Move back to the servers?',
    'All files in the object store move to the servers, which need room for them and their copies. They stay readable '
      + 'meanwhile. Afterwards the drive deletes its objects from the bucket.', 'Move back',
    () => send('DELETE', STORE).then(reload));

/** `saved` has the address of the store, or is null. `notes` follow the fields. */
function storeForm(saved, notes, onSaved) {
  const text = (label, name, more) => field(label, { name, value: saved?.[name], ...VERBATIM, ...more });
  const test = submit('Test', '');
  const result = el('p', { role: 'status' });
  const element = form([
    text('Address of the S3 server', 'Url', { required: true, type: 'url', placeholder: 'https://s3.example.org' }),
    sideBySide(text('Bucket', 'Bucket'), text('Region', 'Region', { placeholder: 'us-east-1' })),
    sideBySide(text('Access key', 'AccessKey', { required: true }),
      text('Secret key', 'SecretKey', { required: true, type: 'password', autocomplete: 'new-password' })),
    ...notes,
    result,
  ], [test, submit('Save')], async ({ AcceptsMissing, ...values }, pressed) => {
    const request = {
      ...Object.fromEntries(Object.entries(values).map(([name, value]) => [name, value.trim()])),
      AcceptsMissing: Boolean(AcceptsMissing),
    };
    result.textContent = 'Testing the store…';
    await (pressed === test ? send('POST', `${STORE}/test`, request) : send('PUT', STORE, request))
      .finally(() => result.replaceChildren());
    if (pressed === test) {
      result.textContent = 'The store works: a test object was written, read and deleted. Nothing is saved yet.';
    } else {
      await onSaved();
    }
  });
  element.addEventListener('input', () => result.replaceChildren());
  return element;
}
