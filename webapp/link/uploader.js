// Uploads chosen or dropped files to the current folder. Uploads continue if the user opens another folder.

import { el } from '../page/dom.js';
import { onDrop } from '../page/drop.js';
import { button } from '../page/forms.js';
import { csrfHeader, httpError, send, unreachable } from '../page/http.js';
import { windowsWarning } from '../page/names.js';
import { Row } from '../page/row.js';
import { bytes, sentence } from '../page/format.js';

const MAX_CONCURRENT = 3; // a browser opens six connections to a server; the rest is for the page
const EXISTS = 412;
const MESSAGES = {
  0: 'Not added: the connection broke, there is not enough room, or this is a folder.',
  401: 'The password is needed again. Reload the page.',
  404: 'This folder is no longer shared.',
  [EXISTS]: 'A file is already there.',
  507: 'There is not enough room for this file.',
};

const lists = new Map(); // the rows of uploads, by the URL of their folder
const receivers = new WeakMap(); // upload handlers, by the file input of their folder
let queue = [];
let running = 0;

onDrop(({ files }) => receivers.get(document.querySelector('main input[type=file]'))?.([...files]));
addEventListener('beforeunload', (event) => {
  if (running > 0) {
    event.preventDefault();
  }
});

/**
 * Returns {chooser, uploads}: the elements that choose files for the folder at `url`, and the list of its uploads. If
 * `url` is a file, an upload replaces it once the user confirms.
 */
export function uploader(url, rights, label, onAdded) {
  const list = lists.get(url) ?? el('ul', { class: 'rows', id: 'upload-rows' });
  const isFolder = url.endsWith('/');
  const receive = (files) => {
    const uploads = files.map((file) => ({ file, url: isFolder ? url + encodeURIComponent(file.name) : url,
      rights, onAdded, row: new Row(file.name, file.size) }));
    list.prepend(...uploads.map(({ row }) => row.root));
    uploads.forEach(enqueue);
  };
  const input = el('input', { type: 'file', id: 'share-input', multiple: isFolder, hidden: true, change: () => {
    receive([...input.files]);
    input.value = ''; // so that the same file can be chosen again
  } });
  lists.set(url, list);
  receivers.set(input, receive);
  return {
    chooser: [button(label, () => input.click(), rights.includes('read') ? '' : 'primary'), input],
    uploads: el('section', { class: 'added' }, el('h2', {}, 'Added by you'), list),
  };
}

function enqueue(upload) {
  upload.request = new XMLHttpRequest(); // fetch does not report how much of a body is sent
  upload.row.show('queued', `${bytes(upload.file.size)} · in the queue`);
  upload.row.actions({ label: 'Cancel', icon: 'remove', act: () => {
    queue = queue.filter((other) => other !== upload);
    upload.request.abort();
    upload.row.remove();
  } });
  queue.push(upload);
  advance();
}

function advance() {
  while (running < MAX_CONCURRENT && queue.length > 0) {
    start(queue.shift());
  }
}

function start(upload) {
  const { file, request, row } = upload;
  const mustBeNew = upload.rights.includes('see') && !upload.replaces; // without "see", the server chooses a free name
  running++;
  request.open('PUT', upload.url);
  Object.entries({ Accept: 'application/json', ...csrfHeader(), ...(mustBeNew && { 'If-None-Match': '*' }) })
    .forEach(([name, value]) => request.setRequestHeader(name, value));
  request.upload.onprogress = ({ loaded }) => row.advance(loaded, null);
  request.onload = () => (request.status < 300 ? finish(upload)
    : fail(upload, httpError(request.status, request.responseText)));
  request.onerror = async () => { // Firefox hides an answer that comes before it has sent the whole file
    const exists = mustBeNew && await send('GET', `${upload.url}?info`).catch(() => false);
    fail(upload, exists ? { status: EXISTS } : unreachable());
  };
  request.onloadend = () => {
    running--;
    advance();
  };
  row.advance(0, null);
  request.send(file);
}

function finish({ file, row, onAdded }) {
  row.end('done', ['Added', bytes(file.size), windowsWarning(file.name)].filter(Boolean).join(' · '));
  row.actions();
  onAdded?.();
}

function fail(upload, { status, message }) {
  const { row } = upload;
  row.end('failed', MESSAGES[status] ?? sentence(message));
  if (status !== EXISTS) {
    row.actions({ label: 'Try again', act: () => enqueue(upload) }, row.removeAction);
  } else if (upload.rights.includes('change')) {
    row.actions({ label: 'Replace', act: () => enqueue({ ...upload, replaces: true }) }, row.removeAction);
  } else {
    row.actions(row.removeAction);
  }
}
