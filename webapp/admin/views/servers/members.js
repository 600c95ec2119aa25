// Fetches and counts the servers that this node knows.

import * as api from '../../api.js';
import { plural } from '../../format.js';

const MAX_SERVERS = 1_000;
const ROWS = 50;
const OFFLINE_STATES = ['dead', 'left'];

export const STATES = ['active', 'read-only', 'draining', 'suspect', ...OFFLINE_STATES];

export const isOffline = (server) => OFFLINE_STATES.includes(server.State);

/** Fetches {servers, next}, optionally filtered by zone and state. `next` is the `after` of the next page. */
export const page = (wanted) => api.servers({ ...wanted, limit: ROWS });

/** Fetches the first 1,000 servers, which in most networks is all of them. */
export const fetchServers = () => api.servers({ limit: MAX_SERVERS });

/** Counts all servers and the offline ones. Uses the totals of `network` if the list is incomplete. */
export function countServers({ servers, next }, network) {
  const { Alive, Suspect, Dead } = network.Members;
  const all = next === null ? servers.length : Alive + Suspect + Dead;
  const offline = next === null ? servers.filter(isOffline).length : Dead;
  const noneOffline = all === 1 ? 'no others known' : 'all online';
  const state = offline ? plural(offline, 'is offline', 'are offline') : noneOffline;
  return `${plural(all, 'server')}, ${state}`;
}
