// Downloads the files of a manifest in concurrent batches, verifies each chunk, and writes the chunks in order. Only
// the running batches are in memory: LANES batches of at most 2 MiB.

import { idRequest } from './bson.js';
import { digestOf } from '../shared/digest.js';
import { BatchSizer, Route, messageOf } from './batch.js';
import { Failure, reasonOf } from '../shared/transfer/failure.js';
import { list } from '../shared/format.js';
import { Gate } from '../shared/transfer/gate.js';
import { useCsrf } from '../shared/http.js';
import { t } from '../shared/language.js';
import { readManifest } from './manifest-reader.js';
import { Reporter } from './reporter.js';
import { openSink } from './sinks.js';

const LANES = 4; // a browser opens six connections to a server; the rest is for the page
const CHECK_BATCH = 1_000; // ids per request when counting missing chunks

class Missing extends Error {
}

class Get {
  #next = 0;
  #written = Promise.resolve();

  constructor(manifest, gate, sink, report) {
    this.manifest = manifest;
    this.gate = gate;
    this.sink = sink;
    this.report = report;
    this.sizer = new BatchSizer();
    const onWait = (waiting) => report.setWaiting(waiting);
    this.retrieve = new Route('retrieve', gate, this.sizer, onWait);
    this.renew = new Route('renew', gate, new BatchSizer(), onWait);
  }

  async run() {
    try {
      await Promise.all(Array.from({ length: LANES }, () => this.#lane()));
    } catch (failure) {
      this.#next = this.manifest.count; // stops the other lanes
      throw failure instanceof Missing ? new Failure(await this.#describeMissing(failure)) : failure;
    }
  }

  async #lane() {
    while (this.#next < this.manifest.count) {
      await this.gate.pass();
      const from = this.#next;
      const until = Math.min(this.manifest.count, from + this.sizer.size);
      this.#next = until;
      const fetched = this.#fetch(from, until);
      const before = this.#written;
      this.#written = (async () => {
        const chunks = await fetched;
        await before;
        for (const chunk of chunks) {
          await this.sink.write(chunk);
        }
        this.report.add(chunks.reduce((sum, chunk) => sum + chunk.length, 0));
      })();
      await this.#written;
    }
  }

  async #fetch(from, until) {
    const orders = Array.from({ length: until - from }, (_, i) => from + i);
    const results = await this.retrieve.post(orders.map((order) => [idRequest(this.manifest.id(order))]));
    return Promise.all(results.map(async (result, i) => {
      if (result.status === 404) {
        throw new Missing(messageOf(result));
      }
      if (result.status !== undefined) {
        throw new Failure(messageOf(result));
      }
      if (!this.manifest.accepts(orders[i], result.data.length, await digestOf(result.data))) {
        throw new Failure(
          t('Part {number} is damaged: it is not what the .apidrive file describes. Nothing was saved.', {
            number: orders[i],
          }),
        );
      }
      return result.data;
    }));
  }

  /** Describes how many chunks are missing and which servers may have them. Renews the leases of the others. */
  async #describeMissing(first) {
    let missing = 0;
    for (let from = 0; from < this.manifest.count; from += CHECK_BATCH) {
      const orders = Array.from({ length: Math.min(CHECK_BATCH, this.manifest.count - from) }, (_, i) => from + i);
      const results = await this.renew.post(orders.map((order) => [idRequest(this.manifest.id(order))]));
      missing += results.filter((result) => result.status !== undefined).length;
    }
    const others = this.manifest.servers().filter((server) => server !== self.location.origin);
    const summary = missing === 0
      ? first.message
      : t('{missing} of {count, plural, one {# part} other {# parts}} are not on this server: they '
        + 'expired, are damaged, or were never stored here.', { missing, count: this.manifest.count });
    const advice = others.length > 0
      ? t('They may be on {servers}. To ask all servers, run: java -jar apidrive.war get FILE.apidrive', {
        servers: list(others),
      })
      : t('The .apidrive file names no other server. If you still have the file, store it again.');
    return `${summary} ${advice}`;
  }
}

let files = [];
const gates = new Map();

async function open(file) {
  try {
    files = await readManifest(file);
    self.postMessage({
      type: 'opened',
      files: files.map((one) => ({
        name: one.name,
        count: one.count,
        length: one.length(),
        unverifiable: one.unverifiable(),
        servers: one.servers(),
      })),
    });
  } catch (failure) {
    self.postMessage({
      type: 'unreadable',
      reason: reasonOf(failure),
    });
  }
}

async function get(index, handle) {
  const gate = new Gate();
  gates.set(index, gate);
  const report = new Reporter({ index });
  let sink = null;
  try {
    sink = await openSink(handle, files[index].length());
    await new Get(files[index], gate, sink, report).run();
    const result = await sink.end();
    report.end({ type: 'done', ...result });
  } catch (failure) {
    gate.cancel();
    await sink?.abort().catch(() => {}); // the user needs the original error
    report.end({
      type: 'failed',
      reason: failure instanceof Failure
        ? failure.message
        : t('The file could not be written: {error}', { error: failure.message ?? failure }),
    });
  }
}

self.addEventListener('message', ({ data: message }) => {
  if (message.type === 'open') {
    open(message.file);
  } else if (message.type === 'get') {
    useCsrf(message.csrf);
    get(message.index, message.handle);
  } else {
    gates.get(message.index)?.[message.type](); // pause, resume, cancel
  }
});
