// Unreachable directories whose files and objects still pin chunks on this node.

import { el } from '../../dom.js';
import { count, date, plural } from '../../format.js';
import { host } from './table.js';

/** Builds the card from the response of `network/unreachable-owners`; returns null if that is empty. */
export function silentCard(owners, isClosed) {
  if (owners.length === 0) {
    return null;
  }
  const subject = owners.length === 1 ? 'another drive that does' : `${count(owners.length)} other drives that do`;
  const nameOf = ({ Url, Id }) => (Url ? `The drive at ${host(Url)}` : `The drive ${Id.slice(0, 18)}`);
  return el('section', { class: 'card copies warn' },
    el('div', {}, el('h2', {}, `Chunks are kept for ${subject} not answer`),
      ...owners.map((owner) =>
        el('p', {}, `${nameOf(owner)} has not answered since ${date(owner.Since)}: ${plural(owner.Chunks, 'chunk')}.`)
      ),
      el('p', { class: 'hint' }, isClosed
        ? 'They may belong to its files, so they stay until it answers.'
        : 'They may belong to its files, so they stay until it answers, but no longer than 60 days.')));
}
