// The queue of uploads. An item is {file, name, space, path, batch, questions, upload, size, sent, state, waiting,
// note, failure}; its state is queued, busy, asking, done, skipped or failed.

import { pause } from '../shared/poll.js';
import { urlOf } from '../shared/shares.js';
import { el } from '../shared/dom.js';
import { sendBatch, takeBatch } from '../shared/transfer/batch.js';
import { Questions } from '../shared/transfer/conflict.js';
import { UNREADABLE, droppedTree, fileInput, onDrop, withoutSystemFiles } from '../shared/transfer/drop.js';
import { Conflict, FileUpload, TRANSIENT } from '../shared/transfer/file-upload.js';
import { portion, sentence } from '../shared/format.js';
import { t } from '../shared/language.js';
import { pathWarning } from '../shared/names.js';
import { cleanUp } from '../shared/transfer/unfinished.js';
import { retryDelay } from '../shared/transfer/upload.js';
import { PUBLIC, account, may } from './account.js';
import { loadKeys } from './crypto/keyring.js';
import { uploadEncryption } from './encrypted.js';
import { createTray, isUnfinished, total } from './tray.js';

const MAX_CONCURRENT = 5; // a browser opens six connections to a server; one is for the page
const REDRAW_MS = 250;
const QUEUED = { state: 'queued', upload: null, sent: 0, waiting: null, note: null, failure: null };
/** Plainer words for the most common refusals. For all others, the server says more. */
const MESSAGES = {
  unauthenticated: t('You are signed out. Sign in, then upload it again.'),
  forbidden: t('You may not add files to this folder.'),
  'quota-exceeded': t('There is not enough room. Delete files, or ask for more room.'),
};

const failed = (failure) => ({
  state: 'failed',
  note: MESSAGES[failure.problem] ?? sentence(failure.message),
  failure,
});

/**
 * Uploads chosen and dropped files to `currentFolder()`, which is {Space, Path, Title} or null, with progress in the
 * element `tray`. Calls `onChange` when `rows` would return something new, and `onStored` with {Space, Path} after
 * each file.
 */
export function createUploads({ tray, currentFolder, onChange, onStored }) {
  let items = [];
  let queue = [];
  let timer = null;
  let running = 0;
  let systemFiles = 0; // left out of the folders of the items
  const drawTray = createTray(tray, { cancel, retry: enqueue, close });

  function add(folder, tree) {
    const { files, systemFiles: leftOut } = withoutSystemFiles(tree);
    systemFiles = leftOut + (items.some(isUnfinished) ? systemFiles : 0);
    const questions = new Questions({ isMany: files.length > 1, me: account.name });
    const added = files.map(({ path, file }) => ({
      file,
      name: path,
      space: folder.Space,
      path: folder.Path + path,
      batch: may('read', folder) && folder.Space,
      questions,
      size: file?.size ?? 0,
      warning: pathWarning(path),
    }));
    items = (items.some(isUnfinished) ? items : items.filter(({ state, note }) => note && state !== 'skipped'))
      .concat(added);
    enqueue(added);
  }

  async function enqueue(some) {
    const setAll = (changes) => some.forEach((item) => update(item, changes));
    setAll(QUEUED);
    redraw();
    try {
      await reloadKeys((waiting) => setAll({ state: 'busy', waiting }));
      setAll(QUEUED);
      const uncancelled = new Set(items);
      queue = queue.concat(some.filter((item) => uncancelled.has(item)));
    } catch (failure) {
      setAll(failed(failure));
    }
    advance();
    redraw();
  }

  function advance() {
    while (running < MAX_CONCURRENT && queue.length > 0) {
      start(takeBatch(queue));
    }
  }

  async function start(some) {
    running++;
    some.forEach(begin);
    await sendBatch(some.map(({ upload }) => upload), targetOf(some[0].space));
    for (const item of some) {
      await run(item);
    }
    running--;
    advance();
  }

  function begin(item) {
    // Encryption adds a few bytes, so `done` may exceed the size.
    item.upload ??= new FileUpload(item, targetOf(item.space),
      ({ done, waiting }) => update(item, { sent: Math.min(done, item.size), waiting }));
    update(item, { state: 'busy' });
  }

  async function run(item) {
    if (!item.file) {
      update(item, { state: 'failed', note: UNREADABLE });
      return;
    }
    try {
      await item.upload.run();
      update(item, { state: 'done', sent: item.size, note: noteOf(item) });
      onStored({ Space: item.space, Path: item.upload.path });
    } catch (failure) {
      if (failure instanceof Conflict) {
        ask(item, failure);
      } else {
        update(item, failed(failure));
      }
    }
  }

  /** The other files go on meanwhile. */
  async function ask(item, conflict) {
    update(item, { state: 'asking', waiting: null });
    if (!await item.questions.settle(conflict, item.name)) {
      update(item, { state: 'skipped', note: t('Skipped. The file that was there is unchanged.') });
    } else if (items.includes(item)) {
      update(item, { state: 'queued' });
      queue.unshift(item);
      advance();
    }
  }

  function cancel(some) {
    const cancelled = new Set(some.filter(isUnfinished));
    cancelled.forEach((item) => item.upload?.cancel());
    items = items.filter((item) => !cancelled.has(item));
    queue = queue.filter((item) => !cancelled.has(item));
    redraw();
  }

  function close() {
    items = [];
    redraw();
  }

  function update(item, changes) {
    Object.assign(item, changes);
    timer ??= setTimeout(redraw, REDRAW_MS);
  }

  function redraw() {
    clearTimeout(timer);
    timer = null;
    drawTray(items, systemFiles);
    onChange();
  }

  /** One row for each file or subfolder in this folder whose upload is unfinished. */
  function rows({ Space, Path }) {
    const inside = items.filter(({ space, path }) => space === Space && path.startsWith(Path) && path !== Path);
    return [...Map.groupBy(inside, ({ path }) => /^[^/]*\/?/.exec(path.slice(Path.length))[0])]
      .filter(([, group]) => group.some(isUnfinished))
      .map(([name, group]) => ({
        name: name.replace('/', ''),
        isFolder: name.endsWith('/'),
        status: statusOf(group),
        sent: total(group, 'sent'),
        size: total(group, 'size'),
        cancel: () => cancel(group),
      }));
  }

  cleanUp();
  acceptDrops(currentFolder, add);
  addEventListener('beforeunload', (event) => {
    if (items.some(isUnfinished)) {
      event.preventDefault();
    }
  });
  const addHere = (files) => add(currentFolder(), files);
  return {
    rows,
    chooseFiles: picker({ id: 'upload-files', multiple: true }, addHere),
    chooseFolder: picker({ id: 'upload-folder', webkitdirectory: true }, addHere),
  };
}

const targetOf = (Space) => ({
  url: urlOf({ Space, Path: '' }),
  isPublic: Space === PUBLIC,
  mayResume: true,
  encrypt: uploadEncryption({ Space }),
});

/** A space may have been encrypted since the page was loaded. Calls `onWait` and retries while the server is away. */
async function reloadKeys(onWait, attempt = 1) {
  try {
    await loadKeys();
  } catch (failure) {
    if (failure.status !== 0 && !TRANSIENT.includes(failure.status)) {
      throw failure;
    }
    const delay = retryDelay(attempt);
    onWait({ reason: t('The server is not available.'), until: Date.now() + delay });
    await pause(delay);
    await reloadKeys(onWait, attempt + 1);
  }
}

function acceptDrops(currentFolder, add) {
  const hint = el('p');
  document.body.append(el('div', { class: 'dropping', 'aria-hidden': 'true' }, hint));
  addEventListener('dragenter', () => {
    const folder = currentFolder();
    hint.textContent = folder
      ? t('Drop to upload to “{name}”', { name: folder.Title })
      : t('You cannot add files here');
    hint.parentElement.classList.toggle('refused', !folder);
  });
  onDrop(async (transfer) => {
    const folder = currentFolder();
    if (folder) {
      add(folder, await droppedTree(transfer));
    }
  });
}

/** Returns a function that opens the browser's dialog for choosing files. */
function picker(attributes, receive) {
  const input = fileInput(attributes, receive);
  document.body.append(input);
  return () => input.click();
}

function statusOf(group) {
  if (group.some(({ state, waiting }) => state === 'busy' && waiting)) {
    return t('Trying again…');
  }
  if (group.filter(isUnfinished).every(({ state }) => state === 'asking')) {
    return t('Waiting for your answer');
  }
  return group.every(({ state }) => state === 'queued')
    ? t('In the queue')
    : portion(total(group, 'sent'), total(group, 'size'));
}

/** What the user should know about a stored file, if anything. */
function noteOf({ path, upload, warning }) {
  return upload.path === path
    ? warning
    : [t('Both are kept. Yours is “{name}”.', { name: upload.path.split('/').at(-1) }), warning].join(' ');
}
