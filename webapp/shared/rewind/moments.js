// The first step of a rewind: the user chooses a day and one of its bursts of changes, or types a time.

import { el } from '../dom.js';
import { dayName, exactTime, timeOfDay } from '../format.js';
import { button, errorLine, field, form, submit } from '../forms.js';
import { icon } from '../icons.js';
import { t } from '../language.js';
import { chart, daysOf, describe, legend, likeliestDay, startOfDay, sumOf } from './chart.js';

const LONGEST_PAUSE = 120_000; // ms between two changes of one burst
const SECOND = 1_000; // ms
const MINUTE = 60_000; // ms

/**
 * Resolves with the elements of the step. `loadChart` resolves with the bars of the whole history, or of the day that
 * it is given. Calls `onChoose` with a time in the form of RFC 3339.
 */
export async function momentChooser(loadChart, onChoose) {
  const history = await loadChart();
  if (history.Bars.length === 0) {
    return el('p', {}, t('The history has no changes that could go back.'));
  }
  const days = daysOf(history);
  const title = el('h3', { 'aria-live': 'polite' });
  const list = el('div', { class: 'moments' });
  let wanted = null;

  const choice = (text, changes, standsOut) =>
    el('button', {
      type: 'button',
      class: 'choose',
      'aria-label': `${text}: ${describe(changes)}`,
      click: () => onChoose(laterOf(justBefore(changes.First), history.Start)),
    },
      el('span', {}, el('b', {}, text), ' ',
        el('span', { class: standsOut ? 'has-deleted' : 'soft' }, describe(changes))), icon('right'));
  const choices = (bursts) =>
    [
      bursts.length > 1 && choice(t('Before all of these'), sumOf(bursts)),
      ...bursts.map((burst) => choice(t('Before {time}', { time: timeOfDay(burst.First) }), burst, burst.Deleted > 0)),
    ].filter(Boolean);

  async function showDay(day) {
    wanted = day;
    const content = await loadChart(day.start.toISOString())
      .then(({ Bars }) => choices(burstsOf(Bars.filter(({ First }) => new Date(First) < startOfDay(day.start, 1)))), (
        failure,
      ) => [
        errorLine(failure),
        button(t('Try again'), () => showDay(day), 'more'),
      ]);
    if (wanted === day) {
      title.textContent = t('{day}: go back to the moment…', { day: dayName(day.start) });
      list.replaceChildren(...content);
      list.scrollTop = 0;
    }
  }

  await showDay(likeliestDay(days));
  return el('div', { class: 'stack' }, el('p', {}, t('When did things go wrong? You will see a preview first.')),
    el('div', {}, chart(days, wanted, showDay), legend()), el('div', {}, title, list),
    exactField(history.Start, onChoose));
}

/** Joins the minutes of the API that follow each other closely. The first deletion starts a burst of its own. */
function burstsOf(minutes) {
  const bursts = [];
  for (const minute of minutes) {
    const last = bursts.at(-1);
    const goesOn = last && new Date(minute.First).getTime() - new Date(last.Last).getTime() <= LONGEST_PAUSE
      && (last.Deleted > 0 || minute.Deleted === 0);
    bursts.push(goesOn ? sumOf([bursts.pop(), minute]) : minute);
  }
  return bursts;
}

/** The last moment before a change that has the time `at`. */
export const justBefore = (at) => new Date(Date.parse(at) - 1).toISOString();

const laterOf = (moment, start) => (new Date(moment) > new Date(start) ? moment : start);

function exactField(start, onChoose) {
  const local = (at) => new Date(at - new Date(at).getTimezoneOffset() * MINUTE).toISOString().replace(/\..*/, '');
  return el('details', {}, el('summary', {}, t('Enter an exact time')),
    form([
      field(t('Date and time'), {
        name: 'moment',
        type: 'datetime-local',
        step: 1,
        required: true,
        min: local(Date.parse(start) + SECOND),
        value: local(Date.now()),
      }, t('The history begins on {time}.', { time: exactTime(start) })),
    ], [submit(t('Continue'), '')], ({ moment }) => onChoose(new Date(moment).toISOString())));
}
