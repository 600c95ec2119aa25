// The usage and the limit of each client address.

import * as api from '../../api.js';
import { card, el, intro, pill, table } from '../../dom.js';
import { at, count, plural } from '../../format.js';
import { strangersCard } from './strangers.js';

export const clients = {
  title: 'Clients',
  help: 'docs/administer/public-access.html#limit-what-strangers-store',
  async show(view, { attempt, notify, reload }) {
    const [found, strangers] = await Promise.all([api.get('clients'), strangersCard({ attempt, notify, reload })]);
    const client = el('input', {
      required: true,
      placeholder: '192.0.2.7 or 2001:db8::7',
      spellcheck: 'false',
      autocomplete: 'off',
    });
    const chunks = el('input', { type: 'number', min: 0, step: 1, placeholder: 'empty for no limit' });
    const set = async (event) => {
      event.preventDefault();
      const limit = { Client: client.value.trim(), Chunks: chunks.value === '' ? null : Number(chunks.value) };
      if (await attempt(() => api.put('limits', limit))) {
        await reload();
        const amount = limit.Chunks === null ? 'any number of chunks' : `${count(limit.Chunks)} chunks per period`;
        notify(`${limit.Client} may now store ${amount}.`);
      }
    };
    const clear = async (row) => {
      if (await attempt(() => api.remove(`limits?client=${encodeURIComponent(row.Client)}`))) {
        await reload();
        notify(`${row.Client} has the default limit again.`);
      }
    };
    view.replaceChildren(
      intro('What each address stores, and its limits.'),
      strangers,
      card('Top clients',
        el('p', { class: 'hint' },
          `In the period of ${formatPeriod(found.PeriodSeconds)} that began ${at(found.PeriodStart)}.`),
        el('p', { class: 'hint' }, found.DefaultLimit === null
          ? 'Addresses are not limited, except for those below.'
          : `An address may store ${count(found.DefaultLimit)} chunks per period, unless it has a limit of its own. `
            + `An IPv6 /64 network counts as one address.`),
        table('Clients', [
          { title: 'Address', kind: 'mono', cell: (row) => row.Client },
          { title: 'Chunks stored', kind: 'number', cell: (row) => count(row.Chunks) },
          { title: 'Limit', kind: 'number', cell: (row) => (row.Limit === null ? 'none' : count(row.Limit)) },
          {
            title: 'Kind of limit',
            spoken: true,
            cell: (row) => (row.HasOwnLimit ? pill('custom', 'warm') : ''),
          },
          {
            title: 'Actions',
            spoken: true,
            cell: (row) => [
              el('button', {
                class: 'button small',
                type: 'button',
                'aria-label': `Set limit for ${row.Client}`,
                click: () => {
                  client.value = row.Client;
                  chunks.focus();
                },
              }, 'Set limit'),
              ' ',
              row.HasOwnLimit
                ? el('button', {
                  class: 'button small',
                  type: 'button',
                  'aria-label': `Use default for ${row.Client}`,
                  click: () => clear(row),
                }, 'Use default')
                : null,
            ],
          },
        ], found.Clients, 'No client has stored anything in this period.')),
      card('Set a limit',
        el('form', { class: 'row', submit: set }, el('label', { class: 'labelled' }, 'Address', client),
          el('label', { class: 'labelled' }, 'Chunks per period', chunks),
          el('button', { class: 'button primary', type: 'submit' }, 'Set'))),
    );
  },
};

function formatPeriod(seconds) {
  const [number, unit] = seconds % 86_400 === 0 ? [seconds / 86_400, 'day'] : [seconds, 'second'];
  return plural(number, unit);
}
