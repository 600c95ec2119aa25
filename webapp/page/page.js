// The first page: uploads the files that are chosen or dropped. Under "Advanced" it stores files as loose chunks and gets them back.

import { onDrop } from './drop.js';
import { Getting } from './getting.js';
import { drive, send } from './http.js';
import { Putting } from './putting.js';
import { showSession } from './session.js';
import { tidy as tidySinks } from './sinks.js';
import { tidy as tidyUploads } from './unfinished.js';
import { isUploading, showEarlier, upload } from './uploads.js';
import { lifetime } from './words.js';

const advanced = document.getElementById('advanced');
const rows = document.getElementById('chunk-rows');
const putting = new Putting(rows);
const getting = new Getting(rows);
const mayRead = showAccess();

/** Offers to upload, or to sign in if the server demands it. Returns whether this browser may read from the server. */
async function showAccess() {
  const { Name: name, PublicAccess: access } = await showSession();
  const mayUpload = name !== null || access === 'write';
  const show = (selector, isShown) => document.querySelectorAll(selector).forEach((part) => part.toggleAttribute('hidden', !isShown));
  show('#offer, #share-choose', mayUpload);
  show('[data-signed-out]', !mayUpload);
  show('#no-account', name === null);
  show('#closed', access === 'none');
  return name !== null || access !== 'none';
}

/** `way`: share, put or get. */
async function take(files, way) {
  await mayRead; // requests need the CSRF token of the session
  if (way === 'share') {
    upload(files);
    return;
  }
  advanced.open = true;
  for (const file of files) {
    way === 'put' ? putting.add(file) : getting.open(file);
  }
  rows.scrollIntoView({ block: 'nearest' });
}

for (const way of ['share', 'put', 'get']) {
  const input = document.getElementById(`${way}-input`);
  document.getElementById(`${way}-choose`).addEventListener('click', () => input.click());
  input.addEventListener('change', () => {
    take([...input.files], way);
    input.value = ''; // so that the same file can be chosen again
  });
}

onDrop((files, target) => {
  if (target instanceof Element && target.closest('[data-drop=put]')) {
    take(files, 'put');
    return;
  }
  const isManifest = (file) => file.name.toLowerCase().endsWith('.apidrive');
  const manifests = files.filter(isManifest);
  if (manifests.length > 0) {
    take(manifests, 'get');
  }
  take(files.filter((file) => !isManifest(file)), 'share');
});
addEventListener('beforeunload', (event) => {
  if (isUploading() || putting.isBusy || getting.isBusy) {
    event.preventDefault();
  }
});

const server = new URL('..', import.meta.url).href.replace(/\/$/, '');
document.querySelectorAll('[data-server]').forEach((place) => {
  place.textContent = server;
});
addEventListener('focus', showAccess); // another tab may have signed in or out

if (await mayRead) {
  send('GET', drive('slots')).then((slots) => {
    document.getElementById('lifetime').textContent = lifetime(slots.Lifetime);
  }).catch(() => {}); // the sentence is true without the number
}
showEarlier();
tidyUploads();
tidySinks().catch(() => {}); // what cannot be removed now is removed another time
document.documentElement.dataset.ready = '';
