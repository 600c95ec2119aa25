// The security check: lists what an account or credential has made since a date, and removes what is ticked. Its
// routes are below /api/drive/review.

import { learnNames } from './display-names.js';
import { el } from './dom.js';
import { sentence } from './format.js';
import { confirmAction, errorLine, field, form, select, submit } from './forms.js';
import { drive, send } from './http.js';
import { t } from './language.js';
import { allEntries, batches } from './paging.js';
import { describe, makerOf } from './security-check-entries.js';
import { tickList } from './ticks.js';

const DAYS = 7; // that the list goes back at first
const MAX_IDS = 200; // that the server takes in one request

const isShare = ({ Kind }) => Kind === 'share';

/** Removes at most 200 entries of the security check. Resolves with the {Id, Detail} of each that stays. */
export const removeEntries = async (Ids) => (await send('POST', drive('review/remove'), { Ids })).Failed;

/**
 * Resolves with the security check of {account} or {credential}; with neither, of the caller's account. It begins
 * a week before `lockedAt`, or before today.
 */
export async function securityCheckPanel(subject, lockedAt) {
  const since = field(t('Made since'), {
    name: 'since',
    type: 'date',
    value: firstDay(new Date(lockedAt ?? Date.now())),
  });
  const maker = select(t('Made with'), 'maker', []);
  const list = el('div');
  const status = el('div', { role: 'status' });
  const start = () => new Date(since.control.value ? `${since.control.value}T00:00` : 0);
  let entries;

  async function load() {
    const from = start();
    const found = await allEntries('review', { ...subject, since: from.toISOString() });
    await learnNames(found.flatMap(({ Name, CreatedBy }) => [Name, CreatedBy]));
    if (from.getTime() === start().getTime()) { // otherwise a later call is under way
      // Many shares must not hide the rest.
      entries = found.sort((one, other) => Number(isShare(one)) - Number(isShare(other)));
      offerMakers(maker.control, entries);
      draw();
    }
  }

  function draw() {
    const shown = entries.filter((entry) => ['', makerOf(entry)].includes(maker.control.value));
    list.replaceChildren(shown.length > 0
      ? removalForm(shown.map((entry) => describe(entry, start())), status, load)
      : el('p', {}, t('There is nothing from this time.')));
  }

  since.addEventListener('change', () => load().catch((failure) => list.replaceChildren(errorLine(failure))));
  maker.addEventListener('change', draw);
  await load();
  return el('div', { class: 'stack' }, el('div', { class: 'columns broad' }, since, maker), list, status);
}

function firstDay(last) {
  return new Date(Date.UTC(last.getFullYear(), last.getMonth(), last.getDate() - DAYS)).toISOString().split('T')[0];
}

/** The choices come from the entries, so that they include credentials that have ended. */
function offerMakers(control, entries) {
  const chosen = control.value;
  control.replaceChildren(
    ...Array.from(new Set(['', ...entries.map(makerOf), chosen]),
      (value) => el('option', { value, selected: value === chosen }, value || t('Any password or key'))),
  );
}

function removalForm(items, status, reload) {
  const { element, ticked } = tickList(t('Tick what should not be there'), items);
  return form([element], [submit(t('Remove selected'), 'danger')], () => {
    const chosen = ticked();
    if (chosen.length === 0) {
      throw new Error(t('Tick what you want to remove.'));
    }
    const text = el('span', { role: 'status' }, t('No file is deleted. You cannot undo this.'));
    confirmAction(t('Remove {count, plural, one {# item} other {# items}}?', { count: chosen.length }), text,
      t('Remove'), async () => {
      const failures = await removeAll(chosen, text).finally(reload);
      status.replaceChildren(
        el('p', {}, t('Removed {done} of {count}.', { done: chosen.length - failures.length, count: chosen.length })),
        ...failures.map((failure) => el('p', { class: 'error' }, failure)),
      );
      status.scrollIntoView({ block: 'nearest' });
    });
  });
}

/** Resolves with a sentence for each item that stays. */
async function removeAll(items, progress) {
  const failures = [];
  for (const [index, batch] of batches(items, MAX_IDS).entries()) {
    progress.textContent = t('Removing: {done} of {count} done.', { done: index * MAX_IDS, count: items.length });
    for (const { Id, Detail } of await removeEntries(batch.map(({ id }) => id))) {
      const { label } = batch.find(({ id }) => id === Id);
      failures.push(`${label} · ${t('It could not be removed.')} ${sentence(Detail)}`);
    }
  }
  return failures;
}
