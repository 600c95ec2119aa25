// Polls while the page is visible, one request at a time, and less often if responses are slow.

const PAUSE_FACTOR = 10; // a step that takes one second is followed by a pause of ten

/**
 * Runs `step` every `interval` ms until the returned function is called. `onEnd` gets each error, or null.
 * @param {() => Promise<unknown>} step
 * @param {number} interval
 * @param {(error: Error | null) => unknown} onEnd
 */
export function poll(step, interval, onEnd) {
  let timer;
  let isStopped = false;
  const tick = async () => {
    const startedAt = performance.now();
    let error = null;
    if (!document.hidden) {
      error = await step().then(() => null, (reason) => reason);
    }
    if (!isStopped) {
      onEnd(error);
    }
    if (!isStopped) {
      timer = setTimeout(tick, Math.max(interval, PAUSE_FACTOR * (performance.now() - startedAt)));
    }
  };
  timer = setTimeout(tick, interval);
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}

/**
 * Resolves after `ms`.
 * @param {number} ms
 * @returns {Promise<void>}
 */
export const pause = (ms) =>
  new Promise((resolve) => {
    setTimeout(resolve, ms);
  });
