// Counts the copies of an object's chunks, one batch at a time.

import * as api from '../../api.js';
import { targetOf } from '../../../shared/dom.js';
import { card, el, pill, table } from '../../dom.js';
import { morphChildren } from '../../morph.js';
import { count, percent, plural } from '../../format.js';

const MAX_AUTO_COUNT = 1_025; // chunks in one response; larger objects are counted only on request

/** A card that counts the copies: immediately for a small object, after a click for a large one. */
export function copies(object, attempt, isShown) {
  const box = el('div', { 'aria-live': 'polite' });
  let isRunning = false;
  const run = () => attempt(async () => {
    isRunning = true;
    const counts = { counted: 0, copies: new Map(), servers: new Map(), silent: new Set() };
    const known = await urls();
    try {
      for (let from = 0; from !== null && isRunning && isShown();) {
        const answer = await api.get(`objects/${object.Root}/copies?from=${from}`);
        add(counts, answer);
        from = answer.Next;
        draw(counts, known, from !== null && isRunning);
      }
    } finally {
      isRunning = false;
    }
    draw(counts, known, false);
  });
  const draw = (counts, known, isCounting) =>
    morphChildren(box, [
      isCounting || counts.counted < object.Chunks
        ? el('div', { class: 'row' },
          el('progress', { max: object.Chunks, value: counts.counted, 'aria-label': 'Chunks counted' }),
          el('p', { class: 'hint' }, `${count(counts.counted)} of ${count(object.Chunks)} chunks`),
          el('button', { class: 'button small', type: 'button', 'data-do': isCounting ? 'stop' : 'run' },
            isCounting ? 'Stop' : 'Count all'))
        : null,
      ...(counts.counted === 0 ? [] : [verdict(counts, object), ...tables(counts, known)]),
    ]
      .filter((part) => part !== null));
  box.addEventListener('click', (event) => {
    const target = targetOf(event);
    if (target.dataset.do === 'stop') {
      isRunning = false;
    } else if (target.dataset.do === 'run') {
      run();
    }
  });
  if (object.Chunks <= MAX_AUTO_COUNT) {
    run();
  } else {
    draw({ counted: 0 }, new Map(), false);
  }
  return card('Copies', box);
}

function add(counts, answer) {
  counts.counted += answer.Counted;
  answer.Copies.forEach(({ Copies, Chunks }) => counts.copies.set(Copies, (counts.copies.get(Copies) ?? 0) + Chunks));
  answer.Servers.forEach(({ Id, Chunks }) => counts.servers.set(Id, (counts.servers.get(Id) ?? 0) + Chunks));
  answer.Unreachable.forEach((id) => counts.silent.add(id));
}

function verdict(counts, object) {
  const min = Math.min(...counts.copies.keys());
  const wanted = Math.min(object.Wanted, counts.servers.size + counts.silent.size);
  const text = min > 0
    ? `Every chunk has ${plural(min, 'copy', 'copies')} or more`
    : plural(counts.copies.get(0), 'chunk has no copy on its assigned servers',
      'chunks have no copy on their assigned servers');
  const warning = min < wanted ? 'warm' : '';
  return el('p', {}, el('span', { class: `pill ${min === 0 ? 'bad' : warning}` }, text));
}

function tables({ counted, copies: all, servers, silent }, known) {
  const serverName = (id) => el('span', { title: id }, known.get(id) ?? id);
  return [el('div', { class: 'grid wide' },
    table('Copies of chunks', [
      { title: 'Copies', kind: 'number', cell: ([copy]) => count(copy) },
      { title: 'Chunks', kind: 'number', cell: ([, chunks]) => count(chunks) },
      { title: 'Percent', kind: 'number', cell: ([, chunks]) => percent(chunks, counted) },
    ], [...all].sort(([one], [other]) => one - other), ''),
    table('Servers that store it', [
      { title: 'Server', kind: 'words', cell: ([id]) => serverName(id) },
      {
        title: 'Chunks',
        kind: 'number',
        cell: ([, chunks]) => (chunks === null ? pill('no answer', 'bad') : count(chunks)),
      },
    ], [...servers, ...[...silent].filter((id) => !servers.has(id)).map((id) => [id, null])],
      'No server stores any of it.'))];
}

/** Maps the ids of the first 1,000 servers to their URLs. */
async function urls() {
  const { servers } = await api.servers({ limit: 1_000 });
  return new Map(servers.map((server) => [server.Id, server.Url]));
}
