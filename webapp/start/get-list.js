// Downloads from manifests: a worker for each .apidrive file, a row for each file that it lists.

import { MAX_CHUNK_BYTES } from './chunk-id.js';
import { csrfToken } from '../shared/http.js';
import { Row } from '../shared/transfer/row.js';
import { bytes } from '../shared/format.js';
import { t } from '../shared/language.js';

export class GetList {
  #busy = 0;

  constructor(list) {
    this.list = list;
  }

  get isBusy() {
    return this.#busy > 0;
  }

  /** Reads the manifest and offers its files for download. */
  open(manifest) {
    const reading = new Row(manifest.name, manifest.size);
    this.list.prepend(reading.root);
    reading.show('queued', t('Reading'));
    const worker = new Worker(new URL('get-worker.js', import.meta.url), { type: 'module' });
    let gets = [];
    worker.addEventListener('message', ({ data: message }) => {
      if (message.type === 'opened') {
        reading.remove();
        gets = message.files.map((file, index) => this.#offer(worker, file, index));
        gets[0].row.root.querySelector('button').focus();
      } else if (message.type === 'unreadable') {
        reading.end('failed', message.reason);
        reading.actions(reading.removeAction);
      } else {
        this.#onMessage(gets[message.index], message);
      }
    });
    worker.addEventListener('error',
      () => reading.end('failed', t('The page’s worker could not be started. Reload the page.')));
    worker.postMessage({ type: 'open', file: manifest });
  }

  #offer(worker, file, index) {
    const length = file.length ?? file.count * MAX_CHUNK_BYTES; // an estimate if an older manifest has no sizes
    const get = { worker, file, index, row: new Row(file.name, length) };
    this.list.prepend(get.row.root);
    const unchecked = file.unverifiable > 0
      && t('{count, plural, one {# part} other {# parts}} cannot be checked: the .apidrive file has no digests', {
        count: file.unverifiable,
      });
    get.row.show('ready', [bytes(length), unchecked].filter(Boolean).join(' · '));
    this.#ready(get, t('Get file'));
    return get;
  }

  #ready(get, label) {
    get.row.actions({ label, kind: 'primary', act: () => this.#begin(get) }, get.row.removeAction);
  }

  async #begin(get) {
    let handle = null;
    if (window.showSaveFilePicker) {
      try {
        handle = await window.showSaveFilePicker({ suggestedName: safeFileName(get.file.name) });
      } catch (failure) {
        if (failure.name === 'AbortError') {
          return; // the user cancelled the dialog
        }
        handle = null; // the picker is not allowed here: use a normal download
      }
    }
    this.#busy++;
    const send = (type) => get.worker.postMessage({ type, index: get.index });
    get.row.run({
      pause: () => send('pause'),
      resume: () => send('resume'),
      cancel: () => {
        get.isCancelled = true;
        send('cancel');
      },
    });
    get.worker.postMessage({ type: 'get', index: get.index, handle, csrf: csrfToken() });
  }

  #onMessage(get, message) {
    if (message.type === 'progress') {
      get.row.advance(message.done, message.waiting);
      return;
    }
    this.#busy--;
    if (get.isCancelled) {
      return;
    }
    if (message.type === 'failed') {
      get.row.end('failed', message.reason);
      this.#ready(get, t('Try again'));
    } else if (message.isSaved) {
      get.row.end('done', t('Saved and checked'));
      get.row.actions(get.row.removeAction);
    } else {
      get.row.end('done', t('Downloaded and checked'));
      get.row.actions({
        label: t('Save again'),
        href: URL.createObjectURL(message.file),
        download: safeFileName(get.file.name),
      }, get.row.removeAction);
      get.row.root.querySelector('.actions a').click();
    }
  }
}

/** Sanitizes an untrusted file name from a manifest, so that it cannot be a path. */
function safeFileName(name) {
  return name.replace(/[/\\\p{Cc}]/gu, '_').replace(/^\.+$/, '_') || t('File');
}
