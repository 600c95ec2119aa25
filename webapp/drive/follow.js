// Notices changes that are made elsewhere. The page polls, because a node lets only a few requests wait for a change.

import { poll } from '../shared/poll.js';

const INTERVAL = 3_000; // ms
const MAX_IDLE = 900_000; // ms without input after which polling pauses, because each request extends the session
const SIGNS_OF_USE = ['pointermove', 'pointerdown', 'keydown', 'wheel', 'focus', 'visibilitychange'];
let usedAt = Date.now();

/** Calls `check` every few seconds while the page is visible and in use. After a failure, the next call retries. */
export function follow(check) {
  for (const type of SIGNS_OF_USE) {
    addEventListener(type, () => {
      usedAt = Date.now();
    }, { passive: true });
  }
  poll(async () => Date.now() - usedAt < MAX_IDLE && check(), INTERVAL, () => {});
}
