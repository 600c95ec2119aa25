// Unreachable servers whose files and objects still pin chunks on this node.

import { el } from '../../dom.js';
import { count, date, plural } from '../../format.js';
import { host } from './servers.js';

/** Builds the card from the response of `network/unreachable-owners`; returns null if that is empty. */
export function silentCard(servers, isClosed) {
  if (servers.length === 0) {
    return null;
  }
  const subject = servers.length === 1 ? 'a server that does' : `${count(servers.length)} servers that do`;
  const nameOf = ({ Url, Id }) => (Url ? host(Url) : `A server that left the network (${Id.slice(0, 18)})`);
  return el('section', { class: 'card copies warn' }, el('div', {},
    el('h2', {}, `Chunks are kept for ${subject} not answer`),
    ...servers.map((server) => el('p', {},
      `${nameOf(server)} has not answered since ${date(server.Since)}: ${plural(server.Chunks, 'chunk', 'chunks')}.`)),
    el('p', { class: 'hint' }, isClosed ? 'They may belong to its files, so they stay until it answers.'
      : 'They may belong to its files, so they stay until it answers, but no longer than 60 days.')));
}
