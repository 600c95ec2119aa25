// This server's state, its drain progress, and the form for joining a network.

import { el, facts } from '../../dom.js';
import { at, plural } from '../../format.js';
import { state } from './table.js';

const CHOICES = [
  ['active', 'Active', 'It accepts new chunks and stores its share of them.'],
  ['read-only', 'Read-only', 'It keeps and serves its chunks. New chunks go to other servers.'],
  [
    'draining',
    'Move data away',
    'It copies all its chunks to other servers, and reports when it may be switched off.',
  ],
];

/**
 * Shows this server's state. `here` and `node` are responses of `network` and `node`. `mostLeft` is the highest number
 * of chunks that the drain had left.
 */
export function ownState(here, node, drain, mostLeft) {
  const name = here.State;
  return [
    el('p', {}, state(name), ` ${CHOICES.find(([value]) => value === name)?.[2] ?? ''}`),
    el('div', { class: 'choices', role: 'group', 'aria-label': 'State of this server' },
      ...CHOICES.map(([value, title, meaning]) =>
        el('button', {
          class: 'button',
          type: 'button',
          title: meaning,
          'aria-pressed': String(value === name),
          'data-do': 'state',
          'data-state': value,
        }, title)
      )),
    drainProgress(drain, mostLeft),
    here.Mismatch
      ? el('p', { class: 'notice bad' }, el('strong', {}, 'A server is incompatible.'), ` ${here.Mismatch}.`)
      : null,
    facts([
      [
        'Network',
        `${here.Name}, ${here.Closed ? 'which servers join only with a token' : 'which any server may join'}`,
      ],
      ['Health', here.Health === 0 ? 'good' : `slow or cut off, ${here.Health} of 8`],
      ['Id', el('span', { class: 'mono' }, node.Id)],
      ['Started', at(node.StartedAt)],
      ['Java', node.Java],
      ['System', node.System],
      ['File parser', confinement(node.Parser)],
      ...node.Converters.map((one) => converter(one, node.Parser)),
    ]),
  ];
}

function confinement({ IsConfined, Reason }) {
  return IsConfined
    ? 'confined: it reads uploads without this server’s keys, data and network'
    : el('span', {}, el('strong', {}, 'not confined'), ` (${Reason}). A harmful upload could reach the keys. `,
      el('a', { href: '../docs/operate/security.html#confine-the-parser' }, 'What to do'));
}

function converter(
  { Program, DebianPackage, Files, NeedsSandbox, IsInstalled },
  { IsConfined, AllowsUnconfinedConverters },
) {
  if (IsInstalled && !IsConfined && (NeedsSandbox || !AllowsUnconfinedConverters)) {
    return [Program, `off: ${Files} get no thumbnails until the parser is confined`];
  }
  return [
    Program,
    IsInstalled
      ? `installed: ${Files} have thumbnails`
      : `missing: install it for thumbnails of ${Files} (Debian's package ${DebianPackage})`,
  ];
}

function drainProgress(drain, mostLeft) {
  if (drain.Done) {
    return el('p', { class: 'notice good' }, el('strong', {}, 'This server may be switched off.'),
      ' All its chunks are on the servers that should have them.');
  }
  if (!drain.Draining) {
    return null;
  }
  const status = [
    drain.Left > 0 && `${plural(drain.Left, 'chunk')} left to copy`,
    drain.PiecesLeft > 0 && `${plural(drain.PiecesLeft, 'piece')} left to move`,
  ].filter(Boolean).join(', ')
    || 'Looking for chunks that other servers lack, and handing over any part in the directory';
  // The bar counts only chunks, so it has no value while the drain waits for something else.
  const done = drain.PiecesLeft > 0 || drain.Left === 0 ? {} : { value: mostLeft - drain.Left };
  return el('div', {}, el('progress', { max: Math.max(1, mostLeft), ...done, 'aria-label': 'Copied' }),
    el('p', { class: 'hint' }, `${status}: do not switch it off yet.`));
}

/** Calls `onJoin` with the addresses typed. */
export function joinForm(onJoin) {
  const urls = el('textarea', {
    rows: 2,
    required: true,
    spellcheck: 'false',
    autocomplete: 'off',
    placeholder: 'https://drive.example.org',
  });
  return el('form', {
    submit: async (event) => {
      event.preventDefault();
      if (await onJoin(urls.value.split(/[\s,]+/).filter((url) => url))) {
        urls.value = '';
      }
    },
  }, el('label', { class: 'labelled' }, 'Addresses of servers in that network, one per line', urls),
    el('div', { class: 'row end' }, el('button', { class: 'button', type: 'submit' }, 'Join')));
}
