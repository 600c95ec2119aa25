// The overview: the state of the drive in one line, what needs attention, then servers, spaces and activity.

import { drive, send, unreachable } from '../../shared/http.js';
import * as api from '../api.js';
import { isStorageServer, lacksDirectory, withCommands } from '../directory.js';
import { el } from '../dom.js';
import { morphChildren } from '../morph.js';
import { pause, poll } from '../../shared/poll.js';
import { ago, bytes, plural } from '../format.js';
import { recentFailover } from './servers/directory.js';
import { fetchServers } from './servers/members.js';
import { backupLine } from './overview/backup.js';
import { activityCard, serversCard, spacesCard } from './overview/cards.js';
import { masterKeyCard } from './overview/master-key.js';
import { objectStoreLine } from './overview/object-store.js';
import { checksCard, problemItem, problemsOf, unchecked } from './overview/problems.js';
import { alertTask, tasksOf } from './overview/tasks.js';

const OFTEN = 2_000; // ms
const SELDOM = 10_000;
const TIMEOUT = 30_000;
const PATIENCE = 3_000; // the first drawing waits this long for all sources, so that the page does not jump
const COLOURS = { ok: 'good', warning: 'warn', unknown: 'warn', critical: 'bad' };
/** Each source is read on its own, so that a slow or failing one does not hold up the others. */
const SOURCES = {
  health: { interval: OFTEN, read: () => api.get('health') },
  directory: { interval: OFTEN, read: () => api.get('directory') },
  here: { interval: OFTEN, read: () => api.get('network') },
  repair: { interval: OFTEN, read: () => api.get('network/repair') },
  servers: { interval: OFTEN, read: async () => (await fetchServers()).servers },
  storage: { interval: OFTEN, read: () => api.get('storage') },
  spaces: { interval: OFTEN, read: () => api.get('spaces') },
  alerts: { interval: SELDOM, read: () => api.get('alerts') },
  setup: { interval: SELDOM, read: async () => (await api.get('node')).Warnings },
  owners: { interval: SELDOM, read: () => api.get('network/unreachable-owners') },
  masterKey: { interval: SELDOM, read: () => api.get('master-key') },
  changes: { interval: SELDOM, read: async () => (await api.get('changes?limit=4')).Entries },
  backup: { interval: SELDOM, read: () => api.get('backup-plan') },
  objectStore: { interval: SELDOM, read: () => send('GET', drive('storage/object-store')) },
};

/** @typedef {Record<string, any>} Answers The latest answer of each source, unless it failed. */

export const overview = {
  title: 'Overview',
  help: 'docs/administer/admin-page.html',
  icon: 'overview',
  async show(view, tools) {
    /** @type {Answers} */
    const known = {};
    const failures = new Map();
    const names = Object.keys(SOURCES);
    const load = async (name) => {
      try {
        known[name] = await inTime(SOURCES[name].read());
        failures.delete(name);
      } catch (error) {
        delete known[name];
        failures.set(name, error);
        if (error.status === 401 && view.isConnected) {
          tools.attempt(() => Promise.reject(error));
        } else if (name === 'directory' && lacksDirectory(error) && view.isConnected) {
          tools.leave(); // the server can no longer tell who is signed in
        }
      }
    };
    const draw = () => {
      const failure = failures.get('health');
      const checks = (known.health?.Checks ?? [])
        .filter(({ Name }) => Name !== 'directory' || !isStorageServer(known.directory)); // the first lines say that
      const problems = [
        ...(known.alerts ?? []).map((alert) => alertTask(alert, tools)),
        ...(failure ? [unchecked(failure, tools)] : problemsOf(checks, known, tools)),
        ...tasksOf(known, tools),
      ];
      morphChildren(view, [
        stateLine(known, failure),
        known.directory ? safetyLines(known) : null,
        problems.length === 0
          ? null
          : el('ul', { class: 'problems', 'data-key': 'problems', 'aria-label': 'Needs attention' },
            problems.map((problem) => problemItem(problem, tools))),
        known.masterKey ? masterKeyCard(known.masterKey, tools) : null,
        known.objectStore ? objectStoreLine(known.objectStore) : null,
        known.backup ? backupLine(known.backup) : null,
        known.servers ? serversCard(known.servers, known.directory, tools) : null,
        el('div', { class: 'grid wide', 'data-key': 'more' }, known.spaces && spacesCard(known.spaces, known.storage),
          known.changes && activityCard(known.changes)),
        known.health ? checksCard(known.health.Checks) : null,
      ]);
    };
    const loads = Object.fromEntries(names.map((name) => [name, load(name)]));
    await Promise.all([loads.here, Promise.race([Promise.all(Object.values(loads)), pause(PATIENCE)])]);
    draw();
    const stops = names.map(async (name) => {
      await loads[name];
      draw();
      return poll(() => load(name), SOURCES[name].interval, draw);
    });
    return () => stops.forEach(async (stop) => (await stop)());
  },
};

/** Fails if the request takes too long, so that a server that hangs does not stay "healthy". */
const inTime = (request) => new Promise((resolve, reject) => {
  setTimeout(() => reject(unreachable()), TIMEOUT);
  request.then(resolve, reject);
});

/**
 * Used space, files, copies and state.
 * @param {Answers} known
 * @param {Error | null} failure
 */
function stateLine({ health, storage, spaces, repair, directory }, failure) {
  const safety = directory?.Safety;
  const files = storage && spaces?.reduce((all, space) => all + space.Files, storage.Uploads ?? 0);
  const parts = [
    storage && `${bytes(storage.UsedBytes)} of ${bytes(storage.TotalBytes)}`,
    files > 0 && plural(files, 'file'),
    repair && !safety?.Alone
    && (repair.Copies.UnderReplicated || !repair.Copies.IsCounted ? 'up to ' : '')
      + plural(repair.Copies.Wanted, 'copy', 'copies'),
    safety?.Alone && 'everything has one copy',
    safety && !safety.Alone && safety.Copies !== repair?.Copies.Wanted
    && `folders and accounts have ${plural(safety.Copies, 'copy', 'copies')}`,
  ];
  const [kind, state] = stateOf(health, directory, failure);
  return el('h1', { class: 'state' },
    parts.filter(Boolean).flatMap((part) => [el('span', {}, part, el('span', { class: 'dot' }, ' ·')), ' ']),
    el('span', { class: kind, 'data-key': 'state', 'aria-live': 'polite' }, state));
}

function stateOf(health, directory, failure) {
  if (!health) {
    return failure ? ['warn', 'state unknown'] : ['soft', 'checking…'];
  }
  return isStorageServer(directory) && health.Result === 'unknown'
    ? ['soft', 'storage server']
    : [COLOURS[health.Result], health.Headline];
}

/**
 * How many machines may fail now, and a recent failover. During an outage, the first problem says more.
 * @param {Answers} known
 */
function safetyLines({ health, directory }) {
  const dump = directory.DumpedAt && !directory.Safety?.Alone
    ? ` The database was last saved ${ago(directory.DumpedAt)}.`
    : '';
  const text = isStorageServer(directory)
    ? `${directory.Reason} The other servers show the state of the drive.`
    : directory.State === 'up' && health && health.Summary + dump;
  const failover = recentFailover(directory);
  return text
    ? el('div', { class: 'names', 'data-key': 'names' }, el('p', {}, withCommands(text)),
      failover && el('p', {}, failover, ' ', el('a', { href: '#servers' }, 'All failovers')))
    : null;
}
