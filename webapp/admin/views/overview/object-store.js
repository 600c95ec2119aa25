// What the object store holds, because the first line of the overview counts only the servers.

import { el } from '../../dom.js';
import { bytes } from '../../format.js';

export const objectStoreLine = ({ Store, StoredBytes }) =>
  Store
  && el('p', { class: 'soft object-store', 'data-key': 'object-store' },
    `Another ${bytes(StoredBytes)} of large files are in the `,
    el('a', { href: '#settings/object-store' }, 'object store'), ', and as safe as that store.');
