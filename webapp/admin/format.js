// Formats the figures and durations that only the admin page shows.

import { count as grouped, dayAndMonth, exactTime, fullDay, timeToTheSecond } from '../shared/format.js';

export { bytes, date } from '../shared/format.js';

/** @import { Time } from '../shared/format.js' */

const few = new Intl.NumberFormat('en-GB', { maximumSignificantDigits: 3 });
const relative = new Intl.RelativeTimeFormat('en-GB', { numeric: 'auto' });
const amounts = ['second', 'minute', 'hour', 'day'].map((unit) =>
  new Intl.NumberFormat('en-GB', { style: 'unit', unit, unitDisplay: 'long', maximumFractionDigits: 0 })
);
/** @type {[Intl.RelativeTimeFormatUnit, number][]} */
const STEPS = [['second', 60], ['minute', 60], ['hour', 24], ['day', Infinity]];

/** @param {number} value */
export const count = (value) => grouped(Math.round(value));
/** @param {number} value */
export const rate = (value) => few.format(value);
/** @param {Time | null} text */
export const at = (text) => (text ? exactTime(text) : '–');
/** @param {string} text */
export const dayOf = (text) => dayAndMonth(`${text}T00:00`);

/**
 * Formats the time of a row in a log as "14 Dec 2026, 10:42:07".
 * @param {Time} text
 */
export const loggedAt = (text) => `${fullDay(text)}, ${timeToTheSecond(text)}`;

/**
 * @param {number} part
 * @param {number} whole
 */
export const percent = (
  part,
  whole,
) => (whole === 0 ? '–' : `${(part / whole * 100).toFixed(part / whole < 0.1 ? 1 : 0)} %`);

/**
 * @param {number} value
 * @param {string} one
 * @param {string} many
 */
export const plural = (value, one, many = `${one}s`) => `${count(value)} ${value === 1 ? one : many}`;

/** @param {number | null} value */
export function ms(value) {
  if (value === null || value === undefined) {
    return '–';
  }
  return value < 1000 ? `${few.format(value)} ms` : `${few.format(value / 1000)} s`;
}

/**
 * Formats a time relative to now, such as "5 minutes ago" or "in 2 days".
 * @param {Time | null} text
 */
export function ago(text) {
  if (!text) {
    return '–';
  }
  let rest = (new Date(text).getTime() - Date.now()) / 1000;
  for (const [unit, size] of STEPS) {
    if (Math.abs(rest) < size) {
      return relative.format(Math.round(rest), unit);
    }
    rest /= size;
  }
  return '–';
}

/**
 * Formats a duration in its largest whole unit.
 * @param {number} seconds
 */
export function span(seconds) {
  let rest = seconds;
  let unit = 0;
  while (rest >= STEPS[unit][1]) {
    rest /= STEPS[unit][1];
    unit++;
  }
  return amounts[unit].format(Math.floor(rest));
}

export const GB = 1e9; // bytes
export const SLOT_BYTES = 65_536;
