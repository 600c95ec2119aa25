// The copies of each partition, and the jobs that repair them: heal, sync and scrub.

import * as api from '../../api.js';
import { card, el, intro, onAction } from '../../dom.js';
import { morphChildren } from '../../morph.js';
import { poll } from '../../../shared/poll.js';
import { pollStatus } from '../../poll-status.js';
import { count, plural } from '../../format.js';
import { fetchServers } from '../servers/members.js';
import { Partitions } from './partitions.js';
import { comparisons, healing, queue, scrubbing } from './repair-state.js';

const POLL_MS = 2_000;
const SLOW_POLL_MS = 10_000;
const ROWS = 20; // per page of the heal queue

export const repair = {
  title: 'Repair',
  async show(view, { attempt, notify }) {
    const own = (await api.get('network')).Id;
    const grid = new Partitions(own);
    const failing = el('input', { type: 'checkbox', change: () => attempt(() => turnQueue('')) });
    const { status, onEnd } = pollStatus(attempt);
    const box = { complete: el('h2'), healing: el('div'), queue: el('div'), sync: el('div'), scrub: el('div') };
    const queueCard = card('Heal queue',
      el('label', { class: 'option' }, failing, 'Only copies with a failed attempt'), box.queue);
    queueCard.hidden = true;
    let after = ''; // cursor into the heal queue
    let known = new Map(); // servers by their id
    let risk = { Away: 0 };

    /** Reloads the values that change every second. */
    const refresh = async () => {
      const [found, jobs, needs] = await Promise.all([
        api.get('network/repair'),
        api.get('jobs'),
        api.get(`network/heal?limit=${ROWS}&failing=${failing.checked}&after=${after}`),
      ]);
      const job = (name) => jobs.find((one) => one.Name === name);
      queueCard.hidden = found.Heal.Copies === 0 && needs.Hints.length === 0;
      morphChildren(box.healing, healing(found, risk));
      morphChildren(box.queue, queue(needs, known, own, after === ''));
      morphChildren(box.sync, comparisons(found, job('sync'), known, own));
      morphChildren(box.scrub, scrubbing(found, job('scrub')));
    };

    /** Reloads the replication status, which takes the server longer to compute. */
    const refreshGrid = async () => {
      const [all, parts, lost] = await Promise.all([
        fetchServers(),
        api.get('network/partitions'),
        api.get('network/risk'),
      ]);
      known = new Map(all.servers.map((server) => [server.Id, server]));
      risk = lost;
      grid.draw(parts, known);
      morphChildren(box.complete, [completeness(grid.own)]);
    };

    const turnQueue = (from) => {
      after = from;
      return refresh();
    };
    const start = async (job, text) => {
      await api.post(`network/${job}`);
      await refresh();
      notify(text);
    };
    onAction(view, attempt, {
      sync: () => start('sync', 'This server is now comparing its chunks with every other server.'),
      scrub: () => start('scrub', 'This server is now verifying all its chunks.'),
      'queue-next': ({ after: from }) => turnQueue(from),
      'queue-first': () => turnQueue(''),
    });
    const button = (action, text) =>
      el('div', { class: 'row end' },
        el('button', { class: 'button small', type: 'button', 'data-do': action }, text));
    view.append(
      intro('How this server finds and replaces missing and damaged copies.', status),
      card('', box.complete, el('p', { class: 'hint' },
        'Chunks are grouped into partitions by the start of their id. '
          + 'The fill level of a cell shows how many copies are known to be complete: '
          + 'the one here, and those that matched it at the last sync. Point at a cell, or use the arrow keys.'),
        ...grid.elements),
      el('div', { class: 'grid wide' }, card('Healing', box.healing),
        card('Scrub', box.scrub, button('scrub', 'Scrub now'))),
      queueCard,
      card('Sync', box.sync, button('sync', 'Sync now')),
    );
    await attempt(refreshGrid);
    await attempt(refresh);
    const stops = [poll(refresh, POLL_MS, onEnd('often')), poll(refreshGrid, SLOW_POLL_MS, onEnd('seldom'))];
    return () => stops.forEach((stop) => stop());
  },
};

function completeness({ complete, all, isShort, copies }) {
  return `Partitions: ${count(complete)} of ${count(all)} stored here are complete`
    + (isShort ? `; there are too few servers for ${plural(copies, 'copy', 'copies')}` : '');
}
