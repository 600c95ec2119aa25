// Formats sizes, times and dates. Every page uses these, and the server writes the same in common.text.Formats.
// Names of months and days are spelled out, because browsers disagree about their short forms.

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'];
const NEXT_UNIT = 999.5; // would be rounded to 1000
const MINUTE = 60; // s
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const WEEKDAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];

/** @typedef {Date | string | number} Time A string is in ISO 8601, and a number counts ms since 1970. */

/**
 * Formats 1530000 as "1.5 MB".
 * @param {number} count
 */
export function bytes(count) {
  const unit = unitOf(count);
  return `${number(count, unit)} ${UNITS[unit]}`;
}

/**
 * Formats 1530000 of 96000000 as "1.5 of 96 MB".
 * @param {number} done
 * @param {number} all
 */
export function portion(done, all) {
  return `${number(done, unitOf(all))} of ${bytes(all)}`;
}

/**
 * Formats 12345 as "12,345".
 * @param {number} value
 */
export function count(value) {
  return value.toLocaleString('en-GB');
}

/**
 * Formats seconds as "8 s", "3 min" or "2 h 5 min".
 * @param {number} seconds
 */
export function time(seconds) {
  if (seconds <= MINUTE) {
    return `${Math.ceil(seconds)} s`;
  }
  const minutes = Math.ceil(seconds / MINUTE);
  return minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/**
 * Formats a time as "10:42", "yesterday", "14 Dec" or "9 Oct 2025".
 * @param {Time} at
 */
export function date(at) {
  const then = new Date(at);
  const today = new Date();
  const yesterday = new Date(today.getFullYear(), today.getMonth(), today.getDate() - 1);
  if (then.toDateString() === today.toDateString()) {
    return timeOfDay(then);
  }
  if (then.toDateString() === yesterday.toDateString()) {
    return 'yesterday';
  }
  return then.getFullYear() === today.getFullYear() ? dayAndMonth(then) : fullDay(then);
}

/**
 * Formats a time as "10:42".
 * @param {Time} at
 */
export const timeOfDay = (at) => timeToTheSecond(at).slice(0, -3);

/**
 * Formats a time as "10:42:07".
 * @param {Time} at
 */
export const timeToTheSecond = (at) => new Date(at).toTimeString().split(' ', 1)[0];

/**
 * Formats a time as "14 Dec".
 * @param {Time} at
 */
export const dayAndMonth = (at) => `${new Date(at).getDate()} ${MONTHS[new Date(at).getMonth()]}`;

/**
 * Formats a time as "14 Dec 2026".
 * @param {Time} at
 */
export const fullDay = (at) => `${dayAndMonth(at)} ${new Date(at).getFullYear()}`;

/**
 * Formats a time as "Monday".
 * @param {Time} at
 */
export const weekday = (at) => WEEKDAYS[new Date(at).getDay()];

/**
 * Formats a time as "14 Dec 2026, 10:42".
 * @param {Time} at
 */
export const exactTime = (at) => `${fullDay(at)}, ${timeOfDay(at)}`;

/**
 * Formats a time as "Today", "Yesterday" or "Monday 14 Dec".
 * @param {Time} at
 */
export function dayName(at) {
  return { [timeOfDay(at)]: 'Today', yesterday: 'Yesterday' }[date(at)] ?? `${weekday(at)} ${dayAndMonth(at)}`;
}

/**
 * Formats a time as "today at 10:42", "yesterday at 10:42" or "14 Dec at 10:42".
 * @param {Time} at
 */
export function dayAndTime(at) {
  return `${date(at) === timeOfDay(at) ? 'today' : date(at)} at ${timeOfDay(at)}`;
}

/**
 * Formats an end time as "until 12 Jan" or "ended yesterday"; null if there is none.
 * @param {Time | null} at
 */
export function until(at) {
  return at ? `${new Date(at) > new Date() ? 'until' : 'ended'} ${date(at)}` : null;
}

/**
 * Formats 3 and "file" as "3 files".
 * @param {number} value
 * @param {string} noun
 */
export function plural(value, noun) {
  return `${count(value)} ${noun}${value === 1 ? '' : 's'}`;
}

/**
 * Capitalizes a server message and ends it with a full stop.
 * @param {string} text
 */
export function sentence(text) {
  return text.charAt(0).toUpperCase() + text.slice(1) + (/[.?!]$/.test(text) ? '' : '.');
}

/**
 * Formats "P30D" as "30 days"; leaves other durations unchanged.
 * @param {string} iso
 */
export function lifetime(iso) {
  const days = /^P(\d+)D$/.exec(iso);
  return days ? `${days[1]} ${days[1] === '1' ? 'day' : 'days'}` : iso.replace('PT', '').toLowerCase();
}

function unitOf(count) {
  return UNITS.findIndex((_, unit) => count < NEXT_UNIT * 1_000 ** unit || unit === UNITS.length - 1);
}

function number(count, unit) {
  const value = count / 1_000 ** unit;
  return unit > 0 && value < 10 ? Math.round(count / (1_000 ** unit / 10)) / 10 : Math.round(value);
}
