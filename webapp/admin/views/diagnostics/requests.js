// Live charts of this server's requests in the last hour.

import * as api from '../../api.js';
import { chart, draw } from '../../charts.js';
import { card, el, figure, intro } from '../../dom.js';
import { ms, rate } from '../../format.js';
import { refusalsCard } from './refusals.js';

const MAX_SAMPLES = 720; // samples, five seconds apart
/** @type {[title: string, unit: string, lines: [label: string, colour: string, value: (sample) => number][]][]} */
const CHARTS = [
  ['Chunks', 'per second', [['stored', '--accent', (s) => s.Stores], ['retrieved', '--soon', (s) => s.Retrieves]]],
  ['Store latency', 'ms', [
    ['median', '--accent', (s) => s.StoreMs.P50],
    ['99th percentile', '--soon', (s) => s.StoreMs.P99],
  ]],
  ['Retrieve latency', 'ms', [
    ['median', '--accent', (s) => s.RetrieveMs.P50],
    ['99th percentile', '--soon', (s) => s.RetrieveMs.P99],
  ]],
  ['Queued and running', 'requests', [
    ['queued', '--accent', (s) => s.Queue],
    ['running', '--soon', (s) => s.InFlight],
  ]],
  ['Errors', 'per second', [
    ['refused (4xx)', '--soon', (s) => s.Refusals],
    ['failed (5xx)', '--bad', (s) => s.Failures],
  ]],
];

export const requests = {
  title: 'Requests',
  async show(view) {
    const [samples, network] = await Promise.all([api.get('history'), api.get('network')]);
    const state = el('span', { class: 'pill', role: 'status' }, 'live');
    const now = el('div', { class: 'grid figures' });
    const charts = [];
    const cards = CHARTS.map(([title, unit, lines]) => {
      const canvas = el('canvas', { role: 'img', 'aria-label': `${title} of the last hour, ${unit}` });
      charts.push([canvas, unit, lines.map(([label, colour, value]) => ({ label, colour, value }))]);
      return card(title, el('div', { class: 'chart' }, canvas));
    });
    view.replaceChildren(intro('The last hour on this server, measured every five seconds.', state), now,
      el('div', { class: 'grid wide' }, ...cards), refusalsCard(network));
    const drawn = charts.map(([canvas, unit, lines]) => chart(canvas, unit, lines));
    const refresh = () => {
      const shown = samples.slice(-MAX_SAMPLES);
      drawn.forEach((each) => draw(each, shown));
      now.replaceChildren(...figures(shown.at(-1)));
    };
    refresh();
    const stop = api.samples((sample) => {
      if (sample.At !== samples.at(-1)?.At) {
        samples.push(sample);
        samples.splice(0, Math.max(0, samples.length - MAX_SAMPLES));
        refresh();
      }
    }, (live) => {
      state.textContent = live ? 'live' : 'not connected, trying again';
      state.className = live ? 'pill' : 'pill warm';
    });
    return () => {
      stop();
      drawn.forEach((each) => each.drawn.destroy());
    };
  },
};

function figures(sample) {
  if (!sample) {
    return [el('p', { class: 'empty' }, 'The first sample comes within five seconds.')];
  }
  const busy = [
    sample.Stores && figure('Stored', `${rate(sample.Stores)}/s`, `99 % within ${ms(sample.StoreMs.P99)}`),
    sample.Retrieves && figure('Retrieved', `${rate(sample.Retrieves)}/s`, `99 % within ${ms(sample.RetrieveMs.P99)}`),
    sample.Queue && figure('Queue', rate(sample.Queue), 'chunks and retrievals waiting'),
    sample.Failures && figure('Failed', `${rate(sample.Failures)}/s`, `${rate(sample.Refusals)}/s refused`),
  ].filter(Boolean);
  return busy.length > 0 ? busy : [figure('Now', 'Idle', 'nothing is being stored or retrieved')];
}
