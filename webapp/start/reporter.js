// Reports a worker's progress to the page, at most ten times per second.

const INTERVAL = 100; // ms

export class Reporter {
  #done = 0;
  #known = 0;
  #waiting = null;
  #timer = null;
  #hasEnded = false;
  #context;

  /** `context` is added to every message, for example the index of a file in its manifest. */
  constructor(context = {}) {
    this.#context = context;
  }

  /** Counts transferred bytes. */
  add(bytes) {
    this.#done += bytes;
    this.#schedule();
  }

  /** Counts bytes that the server already had. */
  addKnown(bytes) {
    this.#known += bytes;
    this.add(bytes);
  }

  /** Reports a wait before a retry as {reason, seconds}, or its end as null. */
  setWaiting(waiting) {
    this.#waiting = waiting && { reason: waiting.reason, until: Date.now() + waiting.seconds * 1_000 };
    this.#schedule();
  }

  /** Sends the final message. Later progress of running batches is ignored. */
  end(message) {
    clearTimeout(this.#timer);
    this.#send();
    this.#hasEnded = true;
    self.postMessage({ ...this.#context, ...message });
  }

  #schedule() {
    if (!this.#hasEnded) {
      this.#timer ??= setTimeout(() => this.#send(), INTERVAL);
    }
  }

  #send() {
    this.#timer = null;
    self.postMessage({
      ...this.#context,
      type: 'progress',
      done: this.#done,
      known: this.#known,
      waiting: this.#waiting,
    });
  }
}
