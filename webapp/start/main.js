// The start page: uploads the files that are chosen or dropped. Under "Advanced" it stores files as loose chunks and
// gets them back.

import { onDrop } from '../shared/transfer/drop.js';
import { GetList } from './get-list.js';
import { drive, send } from '../shared/http.js';
import { PutQueue } from './put-queue.js';
import { mayUpload, showSession } from '../shared/session.js';
import { cleanUp as cleanUpSinks } from './sinks.js';
import { cleanUp as cleanUpUploads } from '../shared/transfer/unfinished.js';
import { isUploading, showEarlier, upload } from './uploads.js';
import { lifetime } from '../shared/format.js';
import { t } from '../shared/language.js';

const advanced = /** @type {HTMLDetailsElement} */ (document.getElementById('advanced'));
const days = /** @type {HTMLSelectElement} */ (document.getElementById('days'));
const rows = document.getElementById('chunk-rows');
const putQueue = new PutQueue(rows);
const getList = new GetList(rows);
const sessionLoaded = showAccess();

/** Offers to upload, or to sign in if the server demands it. */
async function showAccess() {
  const session = await showSession();
  const { Name: name, Account: account } = session;
  const show = (selector, isShown) =>
    document.querySelectorAll(selector).forEach((part) => part.toggleAttribute('hidden', !isShown));
  show('#offer, #choices', mayUpload(session));
  show('#private', Boolean(account));
  show('[data-signed-out]', !mayUpload(session));
  show('#no-account', name === null);
}

/** Starts to transfer the files. `mode` is share, put or get. */
async function transfer(files, mode) {
  await sessionLoaded; // requests need the CSRF token of the session
  if (mode === 'share') {
    upload(files, Number(days.value));
    return;
  }
  advanced.open = true;
  for (const file of files) {
    mode === 'put' ? putQueue.add(file) : getList.open(file);
  }
  rows.scrollIntoView({ block: 'nearest' });
}

for (const mode of ['share', 'put', 'get']) {
  const input = /** @type {HTMLInputElement} */ (document.getElementById(`${mode}-input`));
  document.getElementById(`${mode}-choose`).addEventListener('click', () => input.click());
  input.addEventListener('change', () => {
    transfer([...input.files], mode);
    input.value = ''; // so that the same file can be chosen again
  });
}

onDrop((dropped, target) => {
  const files = [...dropped.files];
  if (target instanceof Element && target.closest('[data-drop=put]')) {
    transfer(files, 'put');
    return;
  }
  const isManifest = (file) => file.name.toLowerCase().endsWith('.apidrive');
  const manifests = files.filter(isManifest);
  if (manifests.length > 0) {
    transfer(manifests, 'get');
  }
  transfer(files.filter((file) => !isManifest(file)), 'share');
});
addEventListener('beforeunload', (event) => {
  if (isUploading() || putQueue.isBusy || getList.isBusy) {
    event.preventDefault();
  }
});

const server = new URL('..', import.meta.url).href.replace(/\/$/, '');
document.querySelectorAll('[data-server]').forEach((place) => {
  place.textContent = server;
});
addEventListener('focus', showAccess); // another tab may have signed in or out

await sessionLoaded;
send('GET', drive('slots')).then((slots) => {
  document.getElementById('lifetime').textContent = t(
    'Unlike an upload, your file is deleted {lifetime} after its last use.',
    { lifetime: lifetime(slots.Lifetime) },
  );
}).catch(() => {}); // the page's text also makes sense without the lifetime
showEarlier();
cleanUpUploads();
cleanUpSinks().catch(() => {}); // the next visit tries again
document.documentElement.dataset.ready = '';
