// Where the files of a space are and whether they are safe, and the stores that all spaces share.

import { technicalDetail } from '../technical-detail.js';
import { el } from '../../../shared/dom.js';
import { lifetime, portion, sentence } from '../../../shared/format.js';
import { button } from '../../../shared/forms.js';
import { drive, send } from '../../../shared/http.js';
import { t } from '../../../shared/language.js';
import { sectionHead } from '../../../shared/parts.js';
import { poll } from '../../../shared/poll.js';
import { addStore } from './add-store.js';
import { choosePolicy } from './policy.js';
import { storeList } from './stores.js';
import { summaryOf } from './summary.js';

const INTERVAL = 3_000; // ms
const STATES = {
  safe: ['good', t('Safe')],
  unknown: ['', t('Not checked yet')],
  unprotected: ['', t('No spare copy')],
  degraded: ['warn', t('At risk')],
  unreadable: ['bad', t('Unreadable')],
};

/** Returns the part of a space's card that shows its storage. `title` names the space for screen readers. */
export function spaceStorage(space, title, providers) {
  const url = drive(`storage/spaces/${encodeURIComponent(space)}`);
  const repair = repairProgress();
  const owner = { scope: { Space: space }, providers, url: `${url}/stores` };
  return live(url, 'placement', (status, refresh) => [
    el('p', { class: 'verdict' }, el('span', { class: `badge ${STATES[status.State][0]}` }, STATES[status.State][1]),
      el('span', {}, summaryOf(status))),
    status.WaitingBytes > 0 && moveProgress(status),
    repair(status.DegradedStripes),
    status.Error && el('p', { class: 'error' }, whyStuck(status)),
    storeList(status.Stores, { ...owner, refresh, policy: status.Policy }),
    hasChoice(status)
    && el('div', { class: 'buttons' },
      button(t('Choose where files go'), () => choosePolicy(status, `${url}/policy`, refresh), '', title),
      status.MayAddStores && button(t('Add storage'), () => addStore({ ...owner, refresh }), '', title)),
  ]);
}

const whyStuck = ({ LacksStores, Error: reason }) => (LacksStores
  ? t('Moving is stuck, because too little storage is reachable and has room.')
  : [t('Moving is stuck.'), technicalDetail(reason)]);

/** Whether files can go anywhere but to the servers, or must be brought back there. */
const hasChoice = ({ MayAddStores, Stores, Policy }) =>
  MayAddStores || Policy.Location !== 'servers' || Policy.DataPieces > 1
  || Stores.some(({ Kind }) => Kind !== 'server');

/** Returns the section in which administrators manage the shared stores. */
export function sharedStores(providers) {
  const url = drive('storage/shared');
  const owner = { scope: { IsShared: true }, providers, url };
  return live(url, 'part', (stores, refresh) => [
    sectionHead(t('Shared storage'), t('Storage that every account and group may use. Only administrators manage it.'),
      button(t('Add shared storage'), () => addStore({ ...owner, refresh }))),
    storeList(stores.filter(({ Kind }) => Kind !== 'object_store'), { ...owner, refresh }), // the admin page has that
  ]);
}

function moveProgress({ ChunkBytes, MovedBytes, WaitingBytes, Policy: { MinAge } }) {
  const all = ChunkBytes + MovedBytes;
  return progress(
    MinAge === 'P0D' ? t('Moving files') : t('Moving files once they are older than {age}', { age: lifetime(MinAge) }),
    all - WaitingBytes,
    all,
    portion(all - WaitingBytes, all),
  );
}

/** Returns a function that shows how many stripes are left, of the most that it has seen since there were none. */
function repairProgress() {
  let peak = 0;
  return (left) => {
    peak = left === 0 ? 0 : Math.max(peak, left);
    return left > 0
      && progress(left < peak ? t('Repairing') : t('Waiting for repair'), peak - left, peak,
        t('{count, plural, one {# part of files} other {# parts of files}}', { count: left }));
  };
}

const progress = (label, value, max, text) =>
  el('div', { class: 'advance' }, el('p', {}, el('b', {}, label), el('span', {}, text)),
    value > 0 && el('progress', { value, max, 'aria-label': label }));

/** Returns an element that shows `draw(answer, refresh)`, and reads `url` again for as long as it is on the page. */
async function live(url, kind, draw) {
  const content = el('div');
  const stale = el('p', { class: 'error', role: 'status' });
  const element = el('div', { class: kind }, stale, content);
  let shown = null;
  const refresh = async () => {
    const answer = await send('GET', url);
    if (JSON.stringify(answer) !== shown) {
      shown = JSON.stringify(answer);
      redraw(content, draw(answer, refresh));
    }
  };
  await refresh();
  const stop = poll(refresh, INTERVAL, (failure) => {
    stale.textContent = failure && `${t('This may be out of date.')} ${sentence(failure.message)}`;
    if (!element.isConnected) {
      stop();
    }
  });
  return element;
}

/** Replaces the children. If a button had the focus, the new button with the same label gets it. */
function redraw(parent, children) {
  const focused = parent.contains(document.activeElement) ? labelOf(document.activeElement) : null;
  parent.replaceChildren(...children.filter(Boolean));
  [...parent.querySelectorAll('button')].find((one) => labelOf(one) === focused)?.focus({ preventScroll: true });
}

const labelOf = (control) => control.ariaLabel ?? control.textContent;
