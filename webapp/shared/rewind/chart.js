// The chart of a folder's changes by the day, in the local time zone. It is a group of radio buttons.

import { el } from '../dom.js';
import { dayName } from '../format.js';
import { locale, t } from '../language.js';

const FEWEST_DAYS = 14; // are shown, if the history reaches back so far
const RECENT_DAYS = 7; // with changes, among which one is chosen at first
const short = new Intl.NumberFormat(locale, { notation: 'compact' });
const weekday = new Intl.DateTimeFormat(locale, { weekday: 'short' });

/** The start of the day that lies `offset` days after `at`. */
export function startOfDay(at, offset = 0) {
  const day = new Date(at);
  return new Date(day.getFullYear(), day.getMonth(), day.getDate() + offset);
}

/** Adds up one or more bars of the API, the oldest first. */
export const sumOf = (bars) => ({
  First: bars[0]?.First,
  Last: bars.at(-1)?.Last,
  Deleted: bars.reduce((sum, bar) => sum + bar.Deleted, 0),
  Changed: bars.reduce((sum, bar) => sum + bar.Changed, 0),
});

/** For example "212 deleted, 40 changed". */
export const describe = ({ Deleted, Changed }) =>
  [
    Deleted > 0 && t('{count, plural, one {# deleted} other {# deleted}}', { count: Deleted }),
    Changed > 0 && t('{count, plural, one {# added or changed} other {# added or changed}}', { count: Changed }),
  ].filter(Boolean)
    .join(', ') || t('no changes');

/** Returns {start, Deleted, Changed} for each day up to today. There must be a bar. */
export function daysOf({ Start, Bars }) {
  // In some time zones, midnight falls into an hour of the API. That hour counts for both days.
  const byDay = Map.groupBy(Bars.flatMap((bar) =>
    [...new Set([+startOfDay(bar.First), +startOfDay(bar.Last)])]
      .map((day) => ({ ...bar, day }))
  ), ({ day }) => day);
  const last = Math.max(+startOfDay(Date.now()), ...byDay.keys());
  const first = Math.min(Math.max(+startOfDay(Start), +startOfDay(last, 1 - FEWEST_DAYS)), ...byDay.keys());
  const days = [];
  for (let start = new Date(first); +start <= last; start = startOfDay(start, 1)) {
    days.push({ start, ...sumOf(byDay.get(+start) ?? []) });
  }
  return days;
}

/** The recent day with the most deletions; of equal ones, the latest. */
export const likeliestDay = (days) =>
  days.filter(totalOf).slice(-RECENT_DAYS)
    .reduce((best, day) => (day.Deleted >= best.Deleted ? day : best));

export function chart(days, chosen, onChoose) {
  const highest = Math.max(...days.map(totalOf));
  const column = (day) => {
    const name = `${dayName(day.start)}: ${describe(day)}`;
    const bar = el('span', { class: 'day-bar' }, part('is-changed', day.Changed / totalOf(day)),
      part('is-deleted', day.Deleted / totalOf(day)));
    // The square root keeps small days visible beside large ones.
    bar.style.setProperty('--height', String(Math.sqrt(totalOf(day) / highest)));
    return el('label', { title: name },
      el('input', {
        type: 'radio',
        name: 'day',
        'aria-label': name,
        checked: day === chosen,
        disabled: totalOf(day) === 0,
        change: () => onChoose(day),
      }), el('b', {}, day.Deleted > 0 && short.format(day.Deleted)), bar, el('small', {}, weekday.format(day.start)),
      el('span', {}, day.start.getDate()));
  };
  return el('div', { class: 'days', role: 'radiogroup', 'aria-label': t('Day') }, el('div', {}, days.map(column)));
}

export const legend = () =>
  el('p', { class: 'day-legend', 'aria-hidden': 'true' },
    el('span', {}, el('i', { class: 'is-deleted' }), t('Deleted')),
    el('span', {}, el('i', { class: 'is-changed' }), t('Added or changed')));

const totalOf = ({ Deleted, Changed }) => Deleted + Changed;

function part(kind, share) {
  const element = el('i', { class: kind, hidden: !(share > 0) });
  element.style.flexGrow = share;
  return element;
}
