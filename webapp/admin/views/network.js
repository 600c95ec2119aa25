// The servers of the network, the copies of its chunks, and the repair of missing copies.

import * as api from '../api.js';
import { confirmByTyping } from '../confirm.js';
import { card, el, figure } from '../dom.js';
import { morphChildren } from '../morph.js';
import { poll } from '../poll.js';
import { count, rate, plural } from '../format.js';
import { copiesCard, copiesUnknown } from './network/copies.js';
import { countServers, fetchServers } from './network/members.js';
import { joinForm, ownState } from './network/own.js';
import { Partitions } from './network/partitions.js';
import { comparisons, healing, queue, scrubbing, timeLeft } from './network/repair.js';
import { Servers, host } from './network/servers.js';
import { silentCard } from './network/unreachable-owners.js';

const POLL_MS = 2_000; // ms
const SLOW_POLL_MS = 10_000;
const ROWS = 20; // per page of the heal queue
const LIVE = 'Live';
const time = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium' });

export const network = {
  title: 'Network',
  async show(view, { attempt, notify }) {
    const own = (await api.get('network')).Id;
    const partitions = new Partitions(own);
    const servers = new Servers(() => attempt(refresh));
    const failing = el('input', { type: 'checkbox', change: () => turnQueue('') });
    const status = el('p', { role: 'status' }, LIVE);
    const box = { copies: el('div', {}), silent: el('div', {}), figures: el('div', { class: 'grid figures' }) };
    for (const name of ['servers', 'state', 'healing', 'queue', 'comparisons', 'scrub']) {
      box[name] = el('div', {});
    }
    const errors = { often: null, seldom: null };
    let after = ''; // cursor into the heal queue
    let known = new Map(); // servers by their id
    let list = { servers: [], next: null };
    let risk = { Away: 0, Servers: [] };

    /** Reloads the values that change every second. */
    const refresh = async () => {
      const [here, repair, jobs, needs] = await Promise.all([api.get('network'), api.get('network/repair'),
        api.get('jobs'),
        api.get(`network/heal?limit=${ROWS}&failing=${failing.checked}&after=${after}`), servers.load()]);
      servers.rows.forEach((server) => known.set(server.Id, server));
      list = servers.isAll ? { servers: servers.rows, next: null }
        : { ...list, servers: list.servers.map(({ Id }) => known.get(Id)) };
      const job = (name) => jobs.find((one) => one.Name === name);
      morphChildren(box.copies, [copiesCard(repair.Copies, here.Members)]);
      morphChildren(box.figures, figures(countServers(list, here), repair.Heal, partitions.own));
      morphChildren(box.servers, servers.draw(own, risk.Servers));
      morphChildren(box.state, ownState(here, repair.Drain, known.get(own)?.Slots.Used ?? repair.Drain.Left));
      morphChildren(box.healing, healing(repair, risk));
      morphChildren(box.queue, queue(needs, known, own, after === ''));
      morphChildren(box.comparisons, comparisons(repair, job('sync'), known, own));
      morphChildren(box.scrub, scrubbing(repair, job('scrub')));
    };

    /** Reloads the replication status, which takes the server longer to compute. */
    const refreshReplication = async () => {
      const [all, parts, lost, silent, here] = await Promise.all([fetchServers(), api.get('network/partitions'),
        api.get('network/risk'),
        api.get('network/unreachable-owners'), api.get('network')]);
      list = all;
      known = new Map(all.servers.map((server) => [server.Id, server]));
      risk = lost;
      partitions.draw(parts, known);
      morphChildren(box.silent, [silentCard(silent, here.Closed)]);
    };

    const turnQueue = (from) => {
      after = from;
      return attempt(refresh);
    };

    const actions = {
      sync: () => perform(() => api.post('network/sync'),
        'This server is now comparing its chunks with every other server.'),
      scrub: () => perform(() => api.post('network/scrub'), 'This server is now verifying all its chunks.'),
      state: ({ state }) => perform(() => api.put('network/state', { State: state }),
        `This server is ${state}. The other servers will know within seconds.`),
      forget: async ({ id }) => {
        const server = known.get(id);
        const name = host(server?.Url ?? id);
        if (await confirmByTyping({
          title: 'Forget this server?', button: 'Forget', word: name,
          text: `${name} (${server?.State ?? 'offline'}) will be removed from the list of every server. `
            + 'Chunks that have no other copy stay lost unless it comes back with them.',
        })) {
          await perform(() => api.remove(`network/servers/${id}`), `${name} is forgotten.`);
          await attempt(refreshReplication);
        }
      },
      'page-next': () => turnPage(true),
      'page-back': () => turnPage(false),
      'queue-next': ({ after: from }) => turnQueue(from),
      'queue-first': () => turnQueue(''),
    };
    const turnPage = (forward) => {
      servers.turn(forward);
      return attempt(refresh);
    };
    const perform = async (action, text) => {
      const isDone = await attempt(async () => {
        await action();
        await refresh();
      });
      if (isDone) {
        notify(text);
      }
      return isDone;
    };
    const join = (urls) => attempt(async () => {
      const { Servers: results } = await api.post('network/join', { Urls: urls });
      const failed = results.filter((one) => one.Failure);
      if (failed.length === results.length) {
        throw new Error(failed.map((one) => `${one.Url}: ${one.Failure}`).join(' '));
      }
      await refresh();
      notify([`${plural(results.length - failed.length, 'server has', 'servers have')} answered.`,
        ...failed.map((one) => `${one.Url}: ${one.Failure}`)].join(' '));
    });

    /** Shows the first error of a poll until that poll succeeds again. */
    const onEnd = (name) => (error) => {
      if (error?.status === 401) {
        attempt(() => Promise.reject(error));
      }
      if (error && name === 'often') {
        morphChildren(box.copies, [copiesUnknown(error)]);
      }
      errors[name] = error ? errors[name] ?? `Since ${time.format(new Date())}: ${error.message}` : null;
      const text = errors.often ?? errors.seldom;
      if (status.textContent !== (text ?? LIVE)) {
        status.className = text ? 'bad' : '';
        status.textContent = text ?? LIVE;
      }
    };

    const button = (action, text) => el('button', { class: 'quiet small', type: 'button', 'data-do': action }, text);
    view.addEventListener('click', (event) => {
      const pressed = event.target.closest('[data-do]');
      if (pressed) {
        actions[pressed.dataset.do](pressed.dataset);
      }
    });
    view.append(
      el('div', { class: 'head' }, el('h1', {}, 'Network'), status),
      box.copies,
      box.silent,
      box.figures,
      card('Servers', servers.filter, box.servers),
      card('Partitions and their copies', el('p', { class: 'hint' },
        'Chunks are grouped into partitions by the start of their id. '
        + 'The fill level of a cell shows how many copies are known to be complete: '
        + 'the one here, and those that matched it at the last sync. Point at a cell, or use the arrow keys.'),
      ...partitions.elements),
      el('div', { class: 'grid wide' },
        card('Healing', box.healing),
        card('This server', box.state),
        card('Sync', box.comparisons, el('div', { class: 'row end' }, button('sync', 'Sync now'))),
        card('Scrub', box.scrub, el('div', { class: 'row end' }, button('scrub', 'Scrub now')))),
      card('Heal queue', el('label', { class: 'check' }, failing, 'Only copies with a failed attempt'), box.queue),
      card('Join a network',
        el('p', { class: 'hint' }, 'One reachable server is enough: it provides the list of all the others.'),
        joinForm(join)));
    await attempt(refreshReplication);
    await attempt(refresh);
    const stops = [poll(refresh, POLL_MS, onEnd('often')), poll(refreshReplication, SLOW_POLL_MS, onEnd('seldom'))];
    return () => stops.forEach((stop) => stop());
  },
};

function figures({ total, offline }, heal, parts) {
  return [
    figure('Servers', total, offline),
    figure('Copies made per second', heal.CopiesPerSecond < 0.01 ? '0' : rate(heal.CopiesPerSecond), timeLeft(heal)),
    figure('Complete partitions', count(parts.complete), `of ${count(parts.all)} stored here`
      + (parts.isShort ? `; there are too few servers for ${plural(parts.copies, 'copy', 'copies')}` : '')),
  ];
}
