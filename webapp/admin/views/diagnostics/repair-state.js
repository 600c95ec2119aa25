// The state of heal, sync and scrub.

import { el, facts, pill, table } from '../../dom.js';
import { ago, at, bytes, count, rate, plural, span } from '../../format.js';
import { host } from '../servers/table.js';

const ID_CHARS = 13; // characters of an id that are shown
const MAX_SYNC_ROWS = 50;

/** Estimates the remaining time of healing at the current rate, as text. */
function timeLeft({ Copies, Failing, SecondsLeft }) {
  if (Copies === 0) {
    return null;
  }
  if (Failing === Copies) {
    return 'all attempts failed and will be retried';
  }
  return SecondsLeft === null ? 'just started, or waiting' : `about ${span(SecondsLeft)} left`;
}

/** Shows the state of healing. `risk` counts the chunks that cannot be healed now. */
export function healing({ Heal: heal }, risk) {
  return [
    heal.Copies ? null : el('p', {}, 'This server has no copies to make.'),
    facts([
      ['Copies queued on this server', heal.Copies ? count(heal.Copies) : null],
      ['Failing', heal.Failing ? pill(count(heal.Failing), 'bad') : null],
      [
        'Only on offline servers',
        risk.Away ? pill(plural(risk.Away, 'chunk'), 'bad') : null,
      ],
      ['Longest wait', heal.Copies ? span(heal.OldestSeconds) : null],
      ['Rate', heal.CopiesPerSecond < 0.01 ? null : `${rate(heal.CopiesPerSecond)} copies per second`],
      ['Time left', timeLeft(heal)],
      [
        'Healed since startup',
        heal.Healed ? `${plural(heal.Healed, 'copy', 'copies')}, ${bytes(heal.HealedBytes)}` : null,
      ],
      ['Rate limit', `${bytes(heal.BytesPerSecond)} per second`],
    ]),
  ];
}

/** Shows a page of the heal queue; `servers` maps ids to servers. */
export function queue({ Hints, Next }, servers, own, isFirst) {
  return [
    table('Copies to be made', [
      {
        title: 'Chunk',
        kind: 'mono nowrap',
        cell: (task) => el('span', { title: task.Chunk }, `${task.Chunk.slice(0, ID_CHARS)}…`),
      },
      { title: 'Needed by', kind: 'nowrap', cell: (task) => serverName(task.Node, servers, own) },
      { title: 'Copies known', kind: 'number', cell: (task) => count(task.Known) },
      { title: 'Attempts', kind: 'number', cell: (task) => count(task.Attempts) },
      {
        title: 'Queued',
        kind: 'nowrap',
        cell: (task) => el('span', { title: at(task.CreatedAt) }, ago(task.CreatedAt)),
      },
      {
        title: 'Next attempt',
        kind: 'nowrap',
        cell: (task) =>
          el('span', { title: at(task.DueAt) }, Date.parse(task.DueAt) <= Date.now() ? 'now' : ago(task.DueAt)),
      },
      {
        title: 'Last error',
        kind: 'words',
        cell: (task) => (task.LastError
          ? el('span', { class: 'bad' }, withHostNames(task.LastError, servers))
          : '–'),
      },
    ], Hints, 'No queued copy matches.', (task) => `${task.Chunk} ${task.Node}`),
    el('div', { class: 'row end', hidden: isFirst && Next === null },
      el('button', { class: 'button', type: 'button', 'data-do': 'queue-first', disabled: isFirst }, 'First rows'),
      el('button', {
        class: 'button',
        type: 'button',
        'data-do': 'queue-next',
        'data-after': Next,
        disabled: Next === null,
      }, 'Next rows')),
  ];
}

/** Shows the result of the last sync with each server, errors first. */
export function comparisons({ Sync: all }, job, servers, own) {
  const sorted = [...all]
    .sort((one, other) =>
      Number(other.Error !== null) - Number(one.Error !== null) || other.Different - one.Different
    );
  return [
    progress(job, 'Compared'),
    table('Sync results', [
      { title: 'Server', kind: 'nowrap', cell: (one) => serverName(one.Id, servers, own) },
      { title: 'Compared', kind: 'nowrap', cell: (one) => el('span', { title: at(one.At) }, ago(one.At)) },
      { title: 'Result', kind: 'words', cell: (one) => syncResult(one, servers) },
    ], sorted.slice(0, MAX_SYNC_ROWS), 'There is no other server to compare with.', (one) => one.Id),
    sorted.length > MAX_SYNC_ROWS
      ? el('p', { class: 'hint' }, `And ${plural(sorted.length - MAX_SYNC_ROWS, 'other')}.`)
      : null,
  ];
}

function syncResult(sync, servers) {
  if (sync.Error) {
    return el('span', { class: 'bad' }, withHostNames(sync.Error, servers));
  }
  return sync.Different === 0 ? 'in sync' : plural(sync.Different, 'partition differed', 'partitions differed');
}

export function scrubbing({ Scrub: scrub }, job) {
  return [
    progress(job, 'Read'),
    facts([
      ['Verified since startup', scrub.Checked ? plural(scrub.Checked, 'chunk') : null],
      ['Found damaged', scrub.Damaged ? pill(count(scrub.Damaged), 'bad') : null],
    ]),
    el('p', { class: 'hint' },
      'Every chunk is verified every three weeks. A damaged chunk is fetched again from another server. '
        + 'While the directory is up, a scrub that you start on a full node also verifies the pieces on all servers.'),
  ];
}

function progress(job, label) {
  if (job?.LastError) {
    return el('p', { class: 'error' }, job.LastError);
  }
  if (!job?.Progress) {
    return null;
  }
  const { Done, All, Units } = job.Progress;
  return el('div', {}, el('progress', { max: All || 1, value: Done, 'aria-label': label }),
    el('p', { class: 'hint' },
      Units === 'percent' ? `${count(Done)} % of this pass` : `${count(Done)} of ${count(All)} ${Units}`));
}

function serverName(id, servers, own) {
  return id === own
    ? 'this server'
    : el('span', { title: id }, servers.has(id) ? host(servers.get(id).Url) : `${id.slice(0, ID_CHARS)}…`);
}

/** Replaces the server ids in an error message with host names. */
function withHostNames(error, servers) {
  return error.replace(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g,
    (id) => (servers.has(id) ? host(servers.get(id).Url) : id));
}
