// Says whether the polls of a view succeed.

import { timeOfDay } from '../shared/format.js';
import { el } from './dom.js';

const LIVE = 'Live';

/** Returns {status, onEnd(name)}: an element that shows the first error of each named poll until it succeeds again. */
export function pollStatus(attempt) {
  const status = el('p', { role: 'status' }, LIVE);
  const errors = {};
  const onEnd = (name) => (error) => {
    if (error?.status === 401) {
      attempt(() => Promise.reject(error));
    }
    errors[name] = error ? errors[name] ?? `Since ${timeOfDay(Date.now())}: ${error.message}` : null;
    const text = Object.values(errors).find(Boolean);
    if (status.textContent !== (text ?? LIVE)) {
      status.className = text ? 'bad' : '';
      status.textContent = text ?? LIVE;
    }
  };
  return { status, onEnd };
}
