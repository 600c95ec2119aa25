// Stores files as chunks, one file at a time, each in its own worker.

import { csrfToken } from '../shared/http.js';
import { Row } from '../shared/transfer/row.js';
import { bytes } from '../shared/format.js';
import { t } from '../shared/language.js';

export class PutQueue {
  #queue = [];
  #current = null;

  constructor(list) {
    this.list = list;
  }

  /** Whether something would be lost if the page were closed now. */
  get isBusy() {
    return this.#current !== null || this.#queue.length > 0 || this.unsaved > 0;
  }

  unsaved = 0;

  add(file) {
    const put = { file, row: new Row(file.name, file.size), known: 0 };
    this.list.prepend(put.row.root);
    this.#enqueue(put);
  }

  #enqueue(put) {
    put.row.show('queued', t('{size} · in the queue', { size: bytes(put.file.size) }));
    put.row.actions({ label: t('Cancel'), icon: 'remove', act: () => this.#remove(put) });
    this.#queue.push(put);
    this.#advance();
  }

  #remove(put) {
    this.#queue = this.#queue.filter((other) => other !== put);
    put.row.remove();
  }

  #advance() {
    if (this.#current || this.#queue.length === 0) {
      return;
    }
    const put = this.#queue.shift();
    this.#current = put;
    put.worker = new Worker(new URL('put-worker.js', import.meta.url), { type: 'module' });
    put.worker.addEventListener('message', ({ data }) => this.#onMessage(put, data));
    put.worker.addEventListener('error', () =>
      this.#onMessage(put, {
        type: 'failed',
        reason: t('The page’s worker could not be started. Reload the page.'),
      }));
    const send = (type) => () => put.worker.postMessage({ type });
    put.row.run({ pause: send('pause'), resume: send('resume'), cancel: () => this.#end(put) });
    put.worker.postMessage({ type: 'put', file: put.file, csrf: csrfToken() });
  }

  #end(put) {
    put.worker.terminate();
    this.#current = null;
    this.#advance();
  }

  #onMessage(put, message) {
    if (message.type === 'progress') {
      put.known = message.known;
      put.row.advance(message.done, message.waiting);
    } else if (message.type === 'done') {
      this.unsaved++;
      const stored = put.known > 0
        ? t('Stored ({size} were already stored).', { size: bytes(put.known) })
        : t('Stored.');
      put.row.end('done', [stored, t('Without its .apidrive file you cannot get it back.')].join(' '));
      let isSaved = false;
      put.row.actions({
        label: t('Save .apidrive file'),
        kind: 'primary',
        href: URL.createObjectURL(message.manifest),
        download: `${put.file.name}.apidrive`,
        act: () => {
          this.unsaved -= isSaved ? 0 : 1;
          isSaved = true;
        },
      });
      this.#end(put);
    } else {
      put.row.end('failed', message.reason);
      put.row.actions({ label: t('Try again'), act: () => this.#enqueue(put) }, put.row.removeAction);
      this.#end(put);
    }
  }
}
