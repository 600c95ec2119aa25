// The database's size, connections, expiry partitions and statements.

import * as api from '../../api.js';
import { button } from '../../../shared/forms.js';
import { card, el, facts, intro, pill, table, tableCard } from '../../dom.js';
import { ago, at, bytes, count, ms, plural } from '../../format.js';

export const database = {
  title: 'Database',
  help: 'docs/operate/dba.html',
  async show(view, { reload }) {
    const found = await api.get('database');
    const connected = found.Connections.reduce((total, group) => total + group.Count, 0);
    const filled = found.Partitions.filter((row) => !row.IsEmpty);
    const empty = found.Partitions.length - filled.length;
    view.replaceChildren(
      intro(`The database of this server runs on PostgreSQL ${found.Version}.`),
      el('div', { class: 'grid wide' },
        card('Server',
          facts([
            ['Size of this database', bytes(found.Bytes)],
            ['Started', `${at(found.StartedAt)} (${ago(found.StartedAt)})`],
            ['Role', found.Standby ? pill('standby', 'warm') : 'primary'],
            ['synchronous_commit', safe(found.SynchronousCommit !== 'off', found.SynchronousCommit)],
            ['fsync', safe(found.Fsync === 'on', found.Fsync)],
          ])),
        card('Connections',
          el('p', { class: 'hint' },
            `${count(connected)} to this database, at most ${count(found.MaxConnections)} to the server`),
          table('Connections', [
            { title: 'Program', cell: (row) => row.Program || 'unnamed' },
            { title: 'State', cell: (row) => row.State },
            { title: 'Count', kind: 'number', cell: (row) => count(row.Count) },
          ], found.Connections, 'None.'))),
      card('Expiry partitions', filled.length > 0 && table('Expiry partitions', [
        { title: 'Table', kind: 'mono', cell: (row) => row.Name },
        { title: 'Chunks expire from', kind: 'nowrap', cell: (row) => (row.StartsAt ? at(row.StartsAt) : 'never') },
        { title: 'until', kind: 'nowrap', has: (row) => row.EndsAt, cell: (row) => at(row.EndsAt) },
        { title: 'Size', kind: 'number', cell: (row) => bytes(row.Bytes) },
        { title: 'Rows (estimate)', kind: 'number', has: (row) => row.Rows, cell: (row) => count(row.Rows) },
        {
          title: 'State',
          spoken: true,
          cell: (row) => (row.EndsAt && new Date(row.EndsAt).getTime() < Date.now()
            ? pill('expired', 'warm')
            : ''),
        },
      ], filled),
        empty > 0 && el('p', { class: 'hint' }, `${plural(empty, 'partition is', 'partitions are')} empty.`)),
      tableCard('Running statements', [
        { title: 'Statement', kind: 'sql mono', cell: (row) => row.Sql },
        { title: 'Duration', kind: 'number', cell: (row) => ms(row.Ms) },
        { title: 'Waiting for', cell: (row) => row.WaitsFor || '–' },
      ], found.Running),
      slowest(found.Slowest),
      el('div', { class: 'row end' }, button('Refresh', reload)),
    );
  },
};

const safe = (
  isSafe,
  text,
) => (isSafe ? text : pill(`${text}: a crash may lose acknowledged writes`, 'bad'));

function slowest(statements) {
  if (statements === null) {
    return el('p', { class: 'hint' }, 'The slowest statements appear once the extension pg_stat_statements is loaded ',
      '(shared_preload_libraries) and created in this database (CREATE EXTENSION pg_stat_statements).');
  }
  return tableCard('Slowest statements', [
    { title: 'Statement', kind: 'sql mono', cell: (row) => row.Sql },
    { title: 'Calls', kind: 'number', cell: (row) => count(row.Calls) },
    { title: 'Average', kind: 'number', cell: (row) => ms(row.MeanMs) },
    { title: 'Maximum', kind: 'number', cell: (row) => ms(row.MaxMs) },
  ], statements);
}
