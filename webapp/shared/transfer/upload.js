// Uploads one file as an object, and resumes whenever the connection breaks.

import { t } from '../language.js';
import { Failure } from './failure.js';
import { Gate } from './gate.js';
import { forget, keyOf, recall, remember } from './unfinished.js';
import { Gone, TransientError, TooLarge, create, terminate, fetchStatus, send } from './tus.js';

const MIN_BACKOFF_MS = 500; // ms after the first failure, then doubled
const MAX_BACKOFF_MS = 30_000;
const MIN_PART_BYTES = 1024 ** 2;
const PART_BYTES = 64 * MIN_PART_BYTES; // per request: proxies limit its duration, and some its size
/** The most bytes of a request to the object store: one piece there. */
export const MAX_DIRECT_BYTES = 256 * MIN_PART_BYTES;
const LIFETIME_MS = 86_400_000; // of an upload to a file's address, after its last part
const FIRST_PART_GONE = t('The server no longer has the first part.');

/** The ms until a retry: the `seconds` that the server asks for, or an exponential backoff with jitter. */
export function retryDelay(failures, seconds) {
  const max = Math.min(MAX_BACKOFF_MS, MIN_BACKOFF_MS * 2 ** (failures - 1));
  return seconds === undefined ? max / 2 + Math.random() * max / 2 : seconds * 1_000;
}

/** Checks that the file is still readable: the browser reports a changed file like a broken connection. */
export async function requireReadable(file) {
  try {
    await (await file.slice(0, 1)).arrayBuffer();
  } catch (cause) {
    throw new Failure(
      t('This cannot be read: it is a folder, or the file was changed or moved. Choose the file again.'),
      { cause },
    );
  }
}

/** Returns a range of a file as a Blob. An encrypted file makes its slices in memory, so it is asked in steps. */
export async function sliceOf(file, from, to) {
  if (file instanceof Blob) {
    return file.slice(from, to);
  }
  const slices = [];
  for (let at = from; at < Math.min(to, file.size); at += PART_BYTES) {
    slices.push(await file.slice(at, Math.min(to, at + PART_BYTES)));
  }
  return new Blob(slices);
}

export class Upload {
  #gate = new Gate();
  #options;
  #key;
  #url;
  #fileUrl;
  #partSize;
  #pause = new AbortController();
  #failures = 0; // since the node last confirmed progress
  #offset = 0; // bytes that the node has confirmed

  /**
   * Calls `onProgress` with {done, waiting}: the bytes sent, and {reason, until} before a retry, otherwise null.
   * `file.slice` may return a promise.
   * `options` is metadata, such as a lifetime. `target` tells apart uploads of the same file to several places.
   * With `fileUrl`, the bytes become parts of that file instead of an object.
   */
  constructor(file, onProgress, options, target, fileUrl = null) {
    this.#fileUrl = fileUrl;
    this.#partSize = fileUrl ? MAX_DIRECT_BYTES : PART_BYTES;
    this.file = file;
    this.onProgress = onProgress;
    this.#options = options;
    this.#key = keyOf(file, [options, target]);
    this.#url = recall(this.#key);
  }

  /** Whether an earlier attempt has begun this upload, also before the page was closed. */
  get isBegun() {
    return this.#url !== null;
  }

  pause() {
    this.#gate.pause();
    this.#pause.abort(new TransientError('paused', 0));
  }

  resume() {
    this.#pause = new AbortController();
    this.#failures = 0;
    this.#gate.resume();
  }

  /** Cancels the upload and discards the bytes sent so far. */
  cancel() {
    this.#gate.cancel();
    forget(this.#key);
    if (this.#url) {
      terminate(this.#url);
    }
  }

  /** Uploads the file and returns its last status (see tus.js) once it is durable. Throws Failure or Cancelled. */
  async run() {
    for (;;) {
      await this.#gate.pass();
      try {
        const status = await this.#attempt();
        forget(this.#key);
        return status;
      } catch (problem) {
        await this.#recover(problem);
      }
    }
  }

  async #attempt() {
    this.#url ??= this.#fileUrl && `${this.#fileUrl}?upload=${crypto.getRandomValues(new Uint32Array(4)).join('-')}`;
    let status = this.#url
      ? await fetchStatus(this.#url, this.#signal())
      : await create(this.file, this.#options, this.#signal());
    this.#url = status.url;
    if (this.#failures > 0 && status.offset === this.#offset && this.#partSize > PART_BYTES) {
      this.#partSize /= 2; // nothing of the last part arrived: a proxy may have ended it
    }
    for (;;) {
      this.#report(status.offset);
      this.#failures = status.offset > this.#offset ? 0 : this.#failures;
      this.#offset = status.offset;
      if (status.object || (this.#isInParts() && status.offset === this.file.size)) {
        return status;
      }
      remember(this.#key, this.#url, status.until || Date.now() + LIFETIME_MS);
      const from = status.offset;
      status = await send(this.#url, from, await sliceOf(this.file, from, from + this.#partSize), this.#signal(),
        (sent) => this.#report(Math.min(this.file.size, from + sent)));
    }
  }

  #isInParts() {
    return this.#url.includes('?upload=');
  }

  #report(done, waiting = null) {
    this.onProgress({ done, waiting });
  }

  #signal() {
    return AbortSignal.any([this.#gate.signal, this.#pause.signal]);
  }

  /** Prepares and waits for a retry; throws if the error is permanent. */
  async #recover(problem) {
    this.#gate.signal.throwIfAborted();
    if (problem instanceof Gone && this.#url && this.#isInParts()) {
      throw new TransientError(FIRST_PART_GONE); // or the folder: the caller checks that
    }
    if (problem instanceof Gone && this.#url) {
      forget(this.#key);
      this.#url = null; // start again at the first byte
      await this.#backOff(
        new TransientError(FIRST_PART_GONE, this.#failures === 0 ? 0 : undefined),
      );
      return;
    }
    if (problem instanceof TooLarge && this.#partSize > MIN_PART_BYTES) {
      this.#partSize /= 2;
      return;
    }
    if (problem instanceof TooLarge) {
      throw new Failure(
        t('A proxy in front of the server refuses requests of 1 MiB. Ask its administrator to allow 64 MiB.'),
      );
    }
    if (!(problem instanceof TransientError)) {
      throw problem;
    }
    await requireReadable(this.file);
    if (!this.#pause.signal.aborted) {
      await this.#backOff(problem);
    }
  }

  /** Waits before a retry. Ends early when back online or paused. */
  async #backOff({ message, seconds }) {
    this.#failures++;
    const milliseconds = retryDelay(this.#failures, seconds);
    this.#report(this.#offset, { reason: message, until: Date.now() + milliseconds });
    const early = new Promise((resolve) => {
      self.addEventListener('online', resolve, { once: true });
      this.#pause.signal.addEventListener('abort', resolve, { once: true });
    });
    await this.#gate.wait(milliseconds, early);
  }
}
