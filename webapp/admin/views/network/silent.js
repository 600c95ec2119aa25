// Servers that do not answer, although chunks are kept here for files and objects that they stored.

import { el } from '../../dom.js';
import { count, date, some } from '../../words.js';
import { host } from './servers.js';

/** `servers` are the answer of `network/silent`; null if there are none. */
export function silentCard(servers, isClosed) {
  if (servers.length === 0) {
    return null;
  }
  return el('section', { class: 'card copies warn' }, el('div', {},
    el('h2', {}, `Chunks are kept for ${servers.length === 1 ? 'a server that does' : `${count(servers.length)} servers that do`} not answer`),
    ...servers.map((server) => el('p', {}, `${server.Url ? host(server.Url) : `A server that left the network (${server.Id.slice(0, 18)})`} `
      + `has been silent since ${date(server.Since)}: ${some(server.Chunks, 'chunk', 'chunks')}.`)),
    el('p', { class: 'hint' }, isClosed ? 'They may belong to its files, so they stay until it answers.'
      : 'They may belong to its files, so they stay until it answers, but no longer than 60 days.')));
}
