// Missing copies, and the start and progress of their repair.

import { el } from '../../dom.js';
import { count, plural, span } from '../../format.js';

const HOUR = 3_600; // seconds

/** Builds the card from the Copies of `network/repair` and the Members of `network`. */
export function copiesCard(copies, members) {
  const problem = missingCopies(copies, members);
  if (problem) {
    return state('warn', problem.title, problem.text, problem.progress);
  }
  if (!copies.IsCounted) {
    return copiesUnknown({ message: 'The servers have yet to count their copies. The overview says why.' });
  }
  return state('good', 'No copies are missing', copies.Wanted === 1
    ? 'Each file is on one server only.'
    : `A file usually has ${count(copies.Wanted)} copies.`);
}

/** Describes missing copies as {title, text, progress}; null if none are missing. */
export function missingCopies(copies, { Suspect, Dead }) {
  const { Wanted, UnderReplicated, IsCounted, RepairInSeconds } = copies;
  const silent = Suspect + Dead;
  const isReadable = Dead < Wanted;
  if (UnderReplicated === 0 && RepairInSeconds === null && Suspect === 0 && isReadable) {
    return null;
  }
  const servers = silent ? `${plural(silent, 'server does', 'servers do')} not answer` : '';
  const prefix = IsCounted ? '' : 'At least ';
  const title = UnderReplicated
    ? `${prefix}${plural(UnderReplicated, 'chunk has', 'chunks have')} fewer than ${count(Wanted)} copies`
    : servers;
  const cause = UnderReplicated && servers ? `${servers}.` : '';
  const warning = isReadable ? '' : 'Chunks that no other server has cannot be read until one of them comes back.';
  return { title, text: `${cause} ${warning}`.trim(), progress: next(copies) };
}

/** Replaces the card while this server is unreachable, because its last response may be out of date. */
export function copiesUnknown(error) {
  return state('warn', 'It is not known whether copies are missing', error.message);
}

function state(kind, title, text, ...more) {
  return el('section', { class: `card copies ${kind}` },
    el('div', {}, el('h2', {}, title), text ? el('p', {}, text) : null), ...more);
}

function next({ Wanted, Possible, UnderReplicated, Peak, SecondsLeft, RepairInSeconds: wait }) {
  if (wait !== null) {
    return el('p', { class: 'next' }, 'Repair starts in ', el('b', {}, clock(wait)));
  }
  if (UnderReplicated === 0) {
    return null;
  }
  if (Possible < Wanted) {
    return el('p', { class: 'next' },
      `There are too few servers for ${count(Wanted)} copies: start the missing one, or add another.`);
  }
  const timeLeft = SecondsLeft === null ? '' : `, about ${span(SecondsLeft)} left`;
  return el('div', { class: 'next' },
    el('progress', { max: Peak, value: Peak - UnderReplicated, 'aria-label': 'Repaired' }),
    el('p', {}, `${count(Peak - UnderReplicated)} of ${plural(Peak, 'chunk')} repaired${timeLeft}`));
}

/** Formats seconds as m:ss, or in words if they are an hour or more. */
function clock(seconds) {
  return seconds < HOUR ? `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}` : span(seconds);
}
