// Formats sizes, times, dates and lists in the language of the page. The examples are in British English.

import { locale, t } from './language.js';

const UNITS = [
  (size) => t('{size} B', { size }),
  (size) => t('{size} kB', { size }),
  (size) => t('{size} MB', { size }),
  (size) => t('{size} GB', { size }),
  (size) => t('{size} TB', { size }),
  (size) => t('{size} PB', { size }),
];
const NEXT_UNIT = 999.5; // would be rounded to 1000
const MINUTE = 60; // s

/** @typedef {Date | string | number} Time A string is in ISO 8601, and a number counts ms since 1970. */

/**
 * Formats 1530000 as "1.5 MB".
 * @param {number} count
 */
export function bytes(count) {
  const unit = unitOf(count);
  return UNITS[unit](number(count, unit));
}

/**
 * Formats 1530000 of 96000000 as "1.5 of 96 MB".
 * @param {number} done
 * @param {number} all
 */
export function portion(done, all) {
  return t('{done} of {all}', { done: number(done, unitOf(all)), all: bytes(all) });
}

/**
 * Formats 12345 as "12,345".
 * @param {number} value
 */
export function count(value) {
  return value.toLocaleString(locale);
}

/**
 * Formats three items as "a, b and c".
 * @param {string[]} items
 */
export const list = (items) => new Intl.ListFormat(locale).format(items);

/** Compares two names for `sort`, so that "Plan 2" comes before "plan 10". */
export const compareNames = new Intl.Collator(locale, { numeric: true }).compare;

/**
 * Formats seconds as "8 s", "3 min" or "2 h 5 min".
 * @param {number} seconds
 */
export function time(seconds) {
  if (seconds <= MINUTE) {
    return t('{seconds} s', { seconds: Math.ceil(seconds) });
  }
  const minutes = Math.ceil(seconds / MINUTE);
  return minutes < 60
    ? t('{minutes} min', { minutes })
    : t('{hours} h {minutes} min', { hours: Math.floor(minutes / 60), minutes: minutes % 60 });
}

/**
 * Formats a time as "10:42", "yesterday", "14 Dec" or "9 Oct 2025".
 * @param {Time} at
 */
export function date(at) {
  return isDaysAgo(at, 0) ? timeOfDay(at) : day(at);
}

/**
 * Formats a time as "today", "yesterday", "14 Dec" or "9 Oct 2025".
 * @param {Time} at
 */
export function day(at) {
  return nearDay(at) ?? (new Date(at).getFullYear() === new Date().getFullYear() ? dayAndMonth(at) : fullDay(at));
}

/** Formats a time as "10:42". */
export const timeOfDay = dateFormat({ timeStyle: 'short' });

/** Formats a time as "10:42:07". */
export const timeToTheSecond = dateFormat({ timeStyle: 'medium' });

/** Formats a time as "14 Dec". */
export const dayAndMonth = dateFormat({ day: 'numeric', month: 'short' });

/** Formats a time as "14 Dec 2026". */
export const fullDay = dateFormat({ day: 'numeric', month: 'short', year: 'numeric' });

/** Formats a time as "Monday". */
export const weekday = dateFormat({ weekday: 'long' });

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
  return capitalize(nearDay(at) ?? weekdayAndDate(at));
}

const weekdayAndDate = dateFormat({ weekday: 'long', day: 'numeric', month: 'short' });

/**
 * Formats a time as "today at 10:42", "yesterday at 10:42" or "14 Dec at 10:42".
 * @param {Time} at
 */
export function dayAndTime(at) {
  return t('{day} at {time}', { day: day(at), time: timeOfDay(at) });
}

/**
 * Formats an end time as "until 12 Jan" or "ended yesterday"; null if there is none.
 * @param {Time | null} at
 */
export function until(at) {
  if (!at) {
    return null;
  }
  return new Date(at) > new Date() ? t('until {date}', { date: date(at) }) : t('ended {date}', { date: date(at) });
}

/**
 * Formats the client "192.0.2.7/32" as "192.0.2.7". An IPv6 network keeps its length.
 * @param {string} client
 */
export const ipAddress = (client) => client.replace(/\/32$/, '');

/**
 * Capitalizes a server message and ends it with a full stop.
 * @param {string} text
 */
export function sentence(text) {
  return capitalize(text) + (/[.?!]$/.test(text) ? '' : '.');
}

/**
 * Formats "P30D" as "30 days"; leaves other durations unchanged.
 * @param {string} iso
 */
export function lifetime(iso) {
  const days = /^P(\d+)D$/.exec(iso);
  return days
    ? t('{days, plural, one {# day} other {# days}}', { days: Number(days[1]) })
    : iso.replace('PT', '').toLowerCase();
}

const capitalize = (text) => text.charAt(0).toLocaleUpperCase(locale) + text.slice(1);

/**
 * Returns a function that formats a time. It creates its formatter when it is first used, because that is slow.
 * @param {Intl.DateTimeFormatOptions} options
 * @returns {(at: Time) => string}
 */
function dateFormat(options) {
  let formatter;
  return (at) => {
    formatter ??= new Intl.DateTimeFormat(locale, options);
    return formatter.format(new Date(at));
  };
}

/** Returns "today" or "yesterday"; null for other days. */
function nearDay(at) {
  const days = [0, 1].find((ago) => isDaysAgo(at, ago));
  return days === undefined ? null : new Intl.RelativeTimeFormat(locale, { numeric: 'auto' }).format(-days, 'day');
}

function isDaysAgo(at, days) {
  const then = new Date();
  then.setDate(then.getDate() - days);
  return then.toDateString() === new Date(at).toDateString();
}

function unitOf(count) {
  return UNITS.findIndex((_, unit) => count < NEXT_UNIT * 1_000 ** unit || unit === UNITS.length - 1);
}

function number(count, unit) {
  const value = count / 1_000 ** unit;
  return unit > 0 && value < 10 ? Math.round(count / (1_000 ** unit / 10)) / 10 : Math.round(value);
}
