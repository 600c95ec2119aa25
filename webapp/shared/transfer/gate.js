// Pauses, resumes and cancels the work of a transfer.

export class Cancelled extends Error {
}

export class Gate {
  #open = Promise.resolve();
  #release = null;
  #abort = new AbortController();

  get signal() {
    return this.#abort.signal;
  }

  pause() {
    if (!this.#release) {
      this.#open = new Promise((resolve) => {
        this.#release = resolve;
      });
    }
  }

  resume() {
    this.#release?.();
    this.#release = null;
  }

  cancel() {
    this.#abort.abort(new Cancelled());
    this.resume();
  }

  /** Waits while the transfer is paused; throws if it is cancelled. */
  async pass() {
    await this.#open;
    this.#abort.signal.throwIfAborted();
  }

  /**
   * Waits for the given time or until `early` resolves; throws if the transfer is cancelled.
   * @param {number} milliseconds
   * @param {Promise<unknown>} [early]
   * @returns {Promise<void>}
   */
  wait(milliseconds, early = new Promise(() => {})) {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(resolve, milliseconds);
      const end = () => {
        clearTimeout(timer);
        reject(this.#abort.signal.reason);
      };
      this.#abort.signal.addEventListener('abort', end, { once: true });
      early.then(() => {
        clearTimeout(timer);
        resolve();
      });
    });
  }
}
