// The messages of other servers that this one has refused.

import { tableCard } from '../../dom.js';
import { count } from '../../format.js';

const REASONS = {
  OlderSequence: 'Normal: news of a server arrived after later news of it.',
  UnknownNode: 'Normal while servers join: news of a server arrived before its announcement.',
  ReplayedCall: 'Normal after a start: a call could have been a repeated one.',
  WrongReceiver: 'A call was meant for another server, which may have had this address before.',
  WrongKey: 'The caller lacks the key of this network.',
  WrongSignature: 'An announcement was not signed by its server.',
  ForeignNetwork: 'The caller belongs to another network.',
  PartitionMismatch: 'The caller has a different APIDRIVE_PARTITIONS.',
  ForbiddenAddress: 'A server announced an address that is not allowed for servers.',
  TableFull: 'This server knows too many servers to add another.',
  Malformed: 'A message was invalid or too large.',
};

/** Builds the card from the answer of `network`; nothing if no message was refused. */
export const refusalsCard = ({ Refused }) =>
  tableCard('Messages of other servers refused since the start', [
    { title: 'Reason', kind: 'words', cell: ([reason]) => REASONS[reason] ?? reason },
    { title: 'Messages', kind: 'number', cell: ([, times]) => count(times) },
  ], Object.entries(Refused).filter(([, times]) => times > 0));
