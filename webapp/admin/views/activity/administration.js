// The read-only logs: of administrators' actions, and under #audit/files that of changes.

import * as api from '../../api.js';
import { card, el, head, table } from '../../dom.js';
import { at } from '../../format.js';
import { changesCard } from './files.js';
import { host } from '../servers/table.js';

const ROWS = 50;
const LOGS = { '': 'Administration', files: 'Files' };

const tabs = (current) => el('nav', { class: 'log-tabs', 'aria-label': 'Logs' }, Object.entries(LOGS)
  .map(([place, title]) => el('a', { href: `#audit/${place}`, 'aria-current': place === current && 'page' }, title)));

export const audit = {
  title: 'Audit',
  async show(view, { attempt, place }) {
    if (place === 'files') {
      view.replaceChildren(head('Audit', 'Changes of files, and what administrators read of other people’s files'),
        tabs(place), await changesCard(attempt));
      return;
    }
    const rows = await api.get(`audit?limit=${ROWS}`);
    const box = card('');
    let isLast = rows.length < ROWS;
    const draw = () => box.replaceChildren(
      table('Audit', [
        { title: 'When', kind: 'nowrap', cell: (row) => at(row.At) },
        { title: 'Who', cell: (row) => row.Actor },
        { title: 'From', kind: 'mono', cell: (row) => row.Client?.replace(/\/32$/, '') ?? 'this machine' },
        { title: 'Action', cell: (row) => row.Action },
        { title: 'Subject', kind: 'mono', cell: (row) => row.Subject },
        { title: 'Server', has: (row) => row.Server, cell: (row) => host(row.Server) },
        { title: 'Outcome',
          cell: (row) => (/^(done|begun)$/.test(row.Outcome) ? row.Outcome
            : el('span', { class: 'pill bad' }, row.Outcome)) },
      ], rows, 'The audit log is empty.'),
      isLast ? ''
        : el('div', { class: 'row end' }, el('button', { class: 'quiet', type: 'button', click: more }, 'Older')));
    const more = () => attempt(async () => {
      const older = await api.get(`audit?limit=${ROWS}&before=${rows.at(-1).Number}`);
      isLast = older.length < ROWS;
      rows.push(...older);
      draw();
    });
    view.replaceChildren(head('Audit', 'Entries cannot be changed or deleted'), tabs(''), box);
    draw();
  },
};
