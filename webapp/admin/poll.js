// Polls while the page is visible, one request at a time, and less often if responses are slow.

import { el } from './dom.js';

const LIVE = 'Live';
const time = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium' });
const PAUSE_FACTOR = 10; // a step that takes one second is followed by a pause of ten

/** Runs `step` every `interval` ms until the returned function is called. `onEnd` gets each error, or null. */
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

/** Returns {status, onEnd(name)}: an element that shows the first error of each named poll until it succeeds again. */
export function pollStatus(attempt) {
  const status = el('p', { role: 'status' }, LIVE);
  const errors = {};
  const onEnd = (name) => (error) => {
    if (error?.status === 401) {
      attempt(() => Promise.reject(error));
    }
    errors[name] = error ? errors[name] ?? `Since ${time.format(new Date())}: ${error.message}` : null;
    const text = Object.values(errors).find(Boolean);
    if (status.textContent !== (text ?? LIVE)) {
      status.className = text ? 'bad' : '';
      status.textContent = text ?? LIVE;
    }
  };
  return { status, onEnd };
}
