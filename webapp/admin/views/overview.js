// The overview: the state of the drive in one line, what needs attention, then servers, spaces and activity.

import { unreachable } from '../../shared/http.js';
import * as api from '../api.js';
import { isStorageServer, lacksDirectory, withCommands } from '../directory.js';
import { el } from '../dom.js';
import { morphChildren } from '../morph.js';
import { poll } from '../../shared/poll.js';
import { bytes, plural } from '../format.js';
import { recentFailover } from './servers/directory.js';
import { fetchServers } from './servers/members.js';
import { activityCard, serversCard, spacesCard } from './overview/cards.js';
import { masterKeyCard } from './overview/master-key.js';
import { problemItem, problemsOf } from './overview/problems.js';

const OFTEN = 2_000; // ms
const SELDOM = 10_000;
const TIMEOUT = 30_000;
const PATIENCE = 3_000; // the first drawing waits this long for all sources, so that the page does not jump
/** Each source is read on its own, so that a slow or failing one does not hold up the others. */
const SOURCES = {
  directory: { subject: 'the directory', interval: OFTEN, read: () => api.get('directory') },
  here: { subject: 'the network', interval: OFTEN, read: () => api.get('network') },
  repair: { subject: 'copies', interval: OFTEN, read: () => api.get('network/repair') },
  servers: { subject: 'servers', interval: OFTEN, read: async () => (await fetchServers()).servers },
  storage: { subject: 'free space', interval: OFTEN, read: () => api.get('storage') },
  jobs: { subject: 'jobs', interval: OFTEN, read: () => api.get('jobs') },
  spaces: { subject: 'files', interval: OFTEN, read: () => api.get('spaces') },
  stores: { subject: 'stores', interval: OFTEN, read: () => api.get('store-problems') },
  setup: { subject: 'the installation', interval: SELDOM, read: async () => (await api.get('node')).Warnings },
  owners: { subject: 'lost directories', interval: SELDOM, read: () => api.get('network/unreachable-owners') },
  mail: { subject: 'e-mail', interval: SELDOM, read: () => api.get('mail') },
  ldap: { subject: 'LDAP', interval: SELDOM, read: async () => (await api.get('ldap')).LastRun },
  masterKey: { subject: 'the master key', interval: SELDOM, read: () => api.get('master-key') },
  changes: { subject: 'activity', interval: SELDOM, read: async () => (await api.get('changes?limit=4')).Entries },
  samples: { subject: 'requests', interval: SELDOM, read: () => api.get('history') },
};

export const overview = {
  title: 'Overview',
  icon: 'overview',
  async show(view, tools) {
    const known = {}; // the latest answer of each source, unless it failed
    const failures = new Map();
    const names = Object.keys(SOURCES);
    const load = async (name) => {
      try {
        known[name] = await inTime(SOURCES[name].read());
        failures.delete(name);
      } catch (error) {
        delete known[name];
        failures.set(name, { subject: SOURCES[name].subject, error });
        if (error.status === 401 && view.isConnected) {
          tools.attempt(() => Promise.reject(error));
        } else if (name === 'directory' && lacksDirectory(error) && view.isConnected) {
          tools.leave(); // the server can no longer tell who is signed in
        }
      }
    };
    const draw = () => {
      const isExplained = ({ error }) => lacksDirectory(error) && known.directory && known.directory.State !== 'up';
      const problems = problemsOf(known, [...failures.values()].filter((failure) => !isExplained(failure)), tools);
      const isComplete = names.every((name) => name in known || failures.has(name));
      morphChildren(view, [
        stateLine(known, problems, isComplete),
        known.directory ? safetyLines(known.directory) : null,
        problems.length === 0 ? null
          : el('ul', { class: 'problems', 'data-key': 'problems', 'aria-label': 'Needs attention' },
            problems.map((problem) => problemItem(problem, tools))),
        known.masterKey ? masterKeyCard(known.masterKey, tools) : null,
        known.servers ? serversCard(known.servers, known.directory, tools) : null,
        el('div', { class: 'grid wide', 'data-key': 'more' },
          known.spaces && spacesCard(known.spaces, known.storage), known.changes && activityCard(known.changes))]);
    };
    const loads = Object.fromEntries(names.map((name) => [name, load(name)]));
    const patience = new Promise((resolve) => {
      setTimeout(resolve, PATIENCE);
    });
    await Promise.all([loads.here, Promise.race([Promise.all(Object.values(loads)), patience])]);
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
 * Used space, files, copies and state. The state is "healthy" only if all sources answered and show no problem, and
 * the line says how many copies the names have. A storage server cannot know that.
 */
function stateLine({ storage, spaces, repair, directory }, problems, isComplete) {
  const safety = directory?.Safety;
  const files = storage && spaces && spaces.reduce((all, space) => all + space.Files, storage.Uploads ?? 0);
  const parts = [
    storage && `${bytes(storage.UsedBytes)} of ${bytes(storage.TotalBytes)}`,
    files > 0 && plural(files, 'file', 'files'),
    repair && !safety?.Alone
      && (repair.Copies.UnderReplicated ? 'up to ' : '') + plural(repair.Copies.Wanted, 'copy', 'copies'),
    safety?.Headline,
  ];
  const unknown = ['soft', isComplete && isStorageServer(directory) ? 'storage server' : 'checking…'];
  const calm = isComplete && safety ? ['good', 'healthy'] : unknown;
  const [kind, state] = problems.length > 0 ? [problems[0].kind ?? 'warn', problems[0].state] : calm;
  return el('h1', { class: 'state' },
    parts.filter(Boolean).flatMap((part) => [el('span', {}, part, el('span', { class: 'dot' }, ' ·')), ' ']),
    el('span', { class: kind, 'data-key': 'state', 'aria-live': 'polite' }, state));
}

/** How many machines may fail now, and a recent failover. During an outage, the first problem says more. */
function safetyLines(directory) {
  const text = isStorageServer(directory) ? `${directory.Reason} A full server shows the state of the drive.`
    : directory.State === 'up' && directory.Summary;
  const failover = recentFailover(directory);
  return text ? el('div', { class: 'names', 'data-key': 'names' }, el('p', {}, withCommands(text)),
    failover && el('p', {}, failover, ' ', el('a', { href: '#servers' }, 'All failovers'))) : null;
}
