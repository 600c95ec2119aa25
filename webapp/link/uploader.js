// Uploads files and folders to the current folder. Uploads continue if the user opens another folder.

import { el } from '../shared/dom.js';
import { sendBatch, takeBatch } from '../shared/transfer/batch.js';
import { Questions } from '../shared/transfer/conflict.js';
import { UNREADABLE, droppedTree, fileInput, onDrop, systemFilesText,
  withoutSystemFiles } from '../shared/transfer/drop.js';
import { Conflict, FileUpload } from '../shared/transfer/file-upload.js';
import { bytes, sentence } from '../shared/format.js';
import { button, field } from '../shared/forms.js';
import { t } from '../shared/language.js';
import { Cancelled } from '../shared/transfer/gate.js';
import { pathWarning } from '../shared/names.js';
import { Row } from '../shared/transfer/row.js';
import { loadSession, mayUpload } from '../shared/session.js';

const MAX_CONCURRENT = 3; // a browser opens six connections to a server; the rest is for the page
const MAX_ROWS = 100; // of waiting files, and of added ones; thousands would freeze the page
const MESSAGES = {
  401: t('The password is needed again. Reload the page.'),
  404: t('This folder is no longer shared.'),
  507: t('There is not enough room for this file.'),
};

const lists = new Map(); // by the URL of a folder: its elements, and the number and the last rows of added files
const receivers = new WeakMap(); // upload handlers, by the file input of their folder
const mayResume = loadSession().then(mayUpload, () => false);
let sender = null; // the field with the name of the person, once a page asks for it
let queue = [];
let running = 0; // requests
let unfinished = 0; // files that have left the queue

onDrop(async (transfer) => receivers.get(document.getElementById('share-input'))?.(await droppedTree(transfer)));
addEventListener('beforeunload', (event) => {
  if (running > 0) {
    event.preventDefault();
  }
});

/** Returns the field that asks who is sending. From now on, files wait until it has a name. */
export function senderField() {
  sender ??= field(t('Your name'), {
    name: 'sender',
    required: true,
    maxlength: 64,
    pattern: '.*\\S.*',
    autocomplete: 'name',
    change: advance,
  }, t('The owner of the folder sees it with your files.'));
  return sender;
}

const hasSender = () => sender?.control.reportValidity() ?? true;

/**
 * Returns {chooser, uploads}: the elements that choose files for the folder at `url`, and the list of its uploads. If
 * `url` is a file, an upload replaces it once the user confirms.
 */
export function uploader(url, rights, label, onAdded) {
  const list = lists.get(url)
    ?? {
      rows: el('ul', { class: 'rows', id: 'upload-rows' }),
      summary: el('p', { class: 'soft', hidden: true }),
      done: 0,
      systemFiles: 0,
      added: [],
    };
  const isFolder = url.endsWith('/');
  const receive = (tree) => {
    const { files, systemFiles } = withoutSystemFiles(tree);
    list.systemFiles += systemFiles;
    const questions = new Questions({ isMany: files.length > 1, mayKeepBoth: isFolder });
    const uploads = files.map(({ path, file }, index) => ({
      file,
      name: path,
      path: isFolder ? path : '',
      url,
      batch: isFolder && rights.includes('read') && url,
      questions,
      onAdded,
      list,
      row: index < MAX_ROWS || !file ? new Row(path, file?.size) : null,
    }));
    list.rows.prepend(...uploads.filter(({ row }) => row).map(({ row }) => row.root));
    uploads.forEach((upload) => (upload.file ? enqueue(upload) : upload.row.end('failed', UNREADABLE)));
    advance();
  };
  const input = fileInput({ id: 'share-input', multiple: isFolder }, receive);
  const folderInput = fileInput({ id: 'folder-input', webkitdirectory: true }, receive);
  lists.set(url, list);
  receivers.set(input, receive);
  return {
    chooser: [
      button(label, () => hasSender() && input.click(), rights.includes('read') ? '' : 'primary'),
      input,
      ...isFolder ? [button(t('Add a folder'), () => hasSender() && folderInput.click()), folderInput] : [],
    ],
    uploads: el('section', { class: 'added' }, el('h2', {}, t('Added by you')), list.summary, list.rows),
  };
}

/** A file without a row gets one when it starts. */
function enqueue(upload) {
  upload.row?.show('queued', t('{size} · in the queue', { size: bytes(upload.file.size) }));
  upload.row?.actions({
    label: t('Cancel'),
    icon: 'remove',
    act: () => {
      queue = queue.filter((other) => other !== upload);
      upload.transfer?.cancel();
      upload.row.remove();
    },
  });
  queue.push(upload);
}

async function advance() {
  const isResumable = await mayResume;
  while (running < MAX_CONCURRENT && queue.length > 0 && hasSender()) {
    start(takeBatch(queue), isResumable);
  }
}

async function start(uploads, isResumable) {
  const target = { url: uploads[0].url, mayResume: isResumable, isLink: true, sender: sender?.control.value };
  running++;
  unfinished += uploads.length;
  uploads.forEach((upload) => begin(upload, target));
  await sendBatch(uploads.map(({ transfer }) => transfer), target);
  for (const upload of uploads) {
    await run(upload);
    unfinished--;
    summarize(upload.list);
  }
  running--;
  advance();
}

function begin(upload, target) {
  if (!upload.row) {
    upload.row = new Row(upload.name, upload.file.size);
    upload.list.rows.prepend(upload.row.root);
  }
  const { row } = upload;
  upload.transfer ??= new FileUpload(upload, target, ({ done, waiting }) => row.advance(done, waiting));
  row.advance(0, null);
}

async function run(upload) {
  await upload.transfer.run().then(() => finish(upload), (failure) => {
    if (failure instanceof Conflict) {
      ask(upload, failure);
    } else if (!(failure instanceof Cancelled)) {
      fail(upload, failure);
    }
  });
}

/** The other files go on meanwhile. */
async function ask(upload, conflict) {
  upload.row.show('queued', t('Waiting for your answer'));
  if (await upload.questions.settle(conflict, upload.path || conflict.other.Name)) {
    queue.unshift(upload);
    advance();
  } else {
    upload.row.end('gone', t('Skipped. The file that was there is unchanged.'));
    upload.row.actions(upload.row.removeAction);
  }
}

function finish({ file, path, transfer, row, onAdded, list }) {
  const outcome = transfer.path === path ? t('Added') : t('Added as “{name}”', { name: transfer.path });
  row.end('done', path.endsWith('/') ? outcome : `${outcome} · ${bytes(file.size)}`);
  row.warn(pathWarning(path));
  row.actions();
  list.done += path.endsWith('/') ? 0 : 1;
  list.added.push(row);
  if (list.added.length > MAX_ROWS) {
    list.added.shift().remove();
  }
  onAdded?.();
}

/** Counts the files if there are more than the list shows, or if system files were left out. */
function summarize({ summary, done, systemFiles }) {
  const waiting = queue.length + unfinished;
  summary.hidden = done + waiting <= MAX_ROWS && systemFiles === 0;
  summary.textContent = [
    t('{count, plural, one {# file} other {# files}} added', { count: done }),
    waiting > 0 && t('{count} to go', { count: waiting }),
    systemFiles > 0 && systemFilesText(systemFiles),
  ].filter(Boolean).join(' · ');
}

function fail(upload, { status, message }) {
  const act = () => {
    enqueue({ ...upload, transfer: null });
    advance();
  };
  upload.row.end('failed', MESSAGES[status] ?? sentence(message));
  upload.row.actions({ label: t('Try again'), act }, upload.row.removeAction);
}
