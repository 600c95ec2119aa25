// Stores one file: splits it, hashes each chunk, sends the chunks that the node lacks, and writes the manifest. Only
// the running batches are in memory: LANES batches of at most 2 MiB.

import { MAX_CHUNK_BYTES, idOf } from './chunk-id.js';
import { idRequest, storeRequest } from './bson.js';
import { BatchSizer, Route, messageOf } from './batch.js';
import { Failure, reasonOf } from '../shared/transfer/failure.js';
import { Gate } from '../shared/transfer/gate.js';
import { useCsrf } from '../shared/http.js';
import { DIGEST_BYTES, digestOf } from '../shared/digest.js';
import { t } from '../shared/language.js';
import { Replicas } from './replicas.js';
import { manifestOf } from './manifest-writer.js';
import { Reporter } from './reporter.js';

const LANES = 4; // a browser opens six connections to a server; the rest is for the page
const CHECK_EVERY = 16; // batches between checks for existing chunks, while none are found
const NO_FREE_SLOT = 507;

class Put {
  #next = 0;
  #batchesWithoutHit = 0;
  #foundExisting = true;

  constructor(file, gate) {
    this.file = file;
    this.gate = gate;
    this.count = Math.ceil(file.size / MAX_CHUNK_BYTES);
    this.digests = new Uint8Array(this.count * DIGEST_BYTES);
    this.replicas = new Replicas(new URL('..', import.meta.url).href.replace(/\/$/, ''), this.count);
    this.report = new Reporter();
    this.sizer = new BatchSizer();
    this.store = new Route('store', gate, this.sizer, (waiting) => this.report.setWaiting(waiting));
    this.renew = new Route('renew', gate, new BatchSizer(), (waiting) => this.report.setWaiting(waiting));
  }

  async run() {
    await this.replicas.discover(this.gate.signal);
    await Promise.all(Array.from({ length: LANES }, () => this.#lane()));
    return manifestOf(this.file.name, this.file.size, this.digests, (order) => this.replicas.of(order));
  }

  async #lane() {
    while (this.#next < this.count) {
      await this.gate.pass();
      const from = this.#next;
      const until = Math.min(this.count, from + this.sizer.size);
      this.#next = until;
      const chunks = await this.#split(from, until);
      const missing = this.#shouldCheck() ? await this.#missing(chunks) : chunks;
      await this.#send(missing);
    }
  }

  async #split(from, until) {
    let bytes;
    try {
      bytes = new Uint8Array(await this.file.slice(from * MAX_CHUNK_BYTES, until * MAX_CHUNK_BYTES).arrayBuffer());
    } catch (cause) {
      throw new Failure(
        t('This cannot be read: it is a folder, or the file was changed or moved. Choose the file again.'),
        { cause },
      );
    }
    return Promise.all(Array.from({ length: until - from }, async (_, i) => {
      const data = bytes.subarray(i * MAX_CHUNK_BYTES, (i + 1) * MAX_CHUNK_BYTES);
      const digest = await digestOf(data);
      this.digests.set(digest, (from + i) * DIGEST_BYTES);
      return { order: from + i, data, id: idOf(digest) };
    }));
  }

  /**
   * Whether to check for existing chunks. A check costs a round trip, so it is rare unless the last one found some.
   */
  #shouldCheck() {
    this.#batchesWithoutHit = this.#foundExisting ? 0 : this.#batchesWithoutHit + 1;
    return this.#batchesWithoutHit % CHECK_EVERY === 0;
  }

  /** Returns the chunks that the node lacks, and renews the leases of the others. */
  async #missing(chunks) {
    const results = await this.renew.post(chunks.map((chunk) => [idRequest(chunk.id)]));
    const missing = chunks.filter((_, i) => results[i].status !== undefined);
    this.#foundExisting = missing.length < chunks.length;
    chunks.filter((_, i) => results[i].status === undefined)
      .forEach((chunk) => this.report.addKnown(chunk.data.length));
    return missing;
  }

  async #send(chunks) {
    if (chunks.length === 0) {
      return;
    }
    const results = await this.store.post(chunks.map((chunk) => storeRequest(chunk.data)));
    results.forEach((result, i) => {
      if (result.status === NO_FREE_SLOT && !result.type?.endsWith(':quota-exceeded')) {
        throw new Failure(t('This server is full. Store the file on another server, or try again later.'));
      }
      if (result.status !== undefined) {
        throw new Failure([t('The server refused the file.'), messageOf(result)].join(' '));
      }
      this.replicas.record(chunks[i].order, result.replicas);
      this.report.add(chunks[i].data.length);
    });
  }
}

const gate = new Gate();
self.addEventListener('message', async ({ data: message }) => {
  if (message.type !== 'put') {
    gate[message.type](); // pause, resume, cancel
    return;
  }
  useCsrf(message.csrf);
  const put = new Put(message.file, gate);
  try {
    const manifest = await put.run();
    put.report.end({ type: 'done', manifest });
  } catch (failure) {
    gate.cancel();
    put.report.end({
      type: 'failed',
      reason: reasonOf(failure),
    });
  }
});
