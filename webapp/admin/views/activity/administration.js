// The audit log: what administrators did, and what happened to accounts.

import { displayName } from '../../../shared/display-names.js';
import { ipAddress } from '../../../shared/format.js';
import { button } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { card, el, intro, pill, table } from '../../dom.js';
import { loggedAt } from '../../format.js';
import { host } from '../servers/table.js';

const ROWS = 50;

export const administration = {
  title: 'Audit log',
  async show(view, { attempt }) {
    const rows = await api.get(`audit?limit=${ROWS}`);
    const box = card('');
    let isLast = rows.length < ROWS;
    const draw = () =>
      box.replaceChildren(
        table('Audit log', [
          { title: 'When', kind: 'nowrap', cell: (row) => loggedAt(row.At) },
          { title: 'Who', cell: (row) => displayName(row.Actor) },
          { title: 'From', kind: 'mono', cell: (row) => (row.Client ? ipAddress(row.Client) : 'this machine') },
          { title: 'Action', cell: (row) => row.Action },
          { title: 'Subject', kind: 'mono', cell: (row) => row.Subject },
          { title: 'Server', has: (row) => row.Server, cell: (row) => host(row.Server) },
          {
            title: 'Outcome',
            cell: (row) => (/^(done|begun)$/.test(row.Outcome)
              ? row.Outcome
              : pill(row.Outcome, 'bad')),
          },
        ], rows, 'The audit log is empty.'),
        isLast
          ? ''
          : el('div', { class: 'row end' }, button('Older', more)),
      );
    const more = () => attempt(async () => {
      const older = await api.get(`audit?limit=${ROWS}&before=${rows.at(-1).Number}`);
      isLast = older.length < ROWS;
      rows.push(...older);
      draw();
    });
    view.replaceChildren(intro('What was done with accounts, settings and servers. Entries cannot be changed.'), box);
    draw();
  },
};
