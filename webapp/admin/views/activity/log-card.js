// The form that searches and exports a log, with the rows that it finds.

import { shortName } from '../../../shared/display-names.js';
import * as api from '../../api.js';
import { button, valuesOf } from '../../../shared/forms.js';
import { logRows } from '../../../shared/paging.js';
import { peoplePicker } from '../../../shared/people-picker.js';
import { card, el, table } from '../../dom.js';

/**
 * Returns the card once the newest rows are in it. `route` is the log's route below /api/admin/, `fields` are further
 * parts of the form, and `fixed` has the parameters that each search gets.
 */
export async function logCard({ route, caption, columns, fields = [], fixed = {} }, attempt) {
  const field = (label, name, type) =>
    el('label', { class: 'labelled' }, label, el('input', { name, type, autocapitalize: 'none' }));
  const owner = peoplePicker('Files of', { name: 'space', placeholder: null });
  const actor = peoplePicker('Who', { name: 'actor', placeholder: null }, { accepts: ({ IsGroup }) => !IsGroup });
  const chosen = () => ({ ...filterOf(form, owner.value(), actor.value()), ...fixed });
  const download = el('a', { class: 'button quiet', download: true }, 'Export as CSV');
  const results = el('div');
  const form = el('form', { class: 'row log-filter', role: 'search', submit, input: updateLink }, owner.element,
    actor.element, field('Path contains', 'path', 'text'), fields, field('First day', 'from', 'date'),
    field('Last day', 'to', 'date'),
    el('div', { class: 'row end' }, download, el('button', { class: 'button primary' }, 'Search')));
  let latest = 0;

  function submit(event) {
    event.preventDefault();
    attempt(() => search(chosen(), []));
  }

  function updateLink() {
    download.href = `../api/admin/${route}.csv?${new URLSearchParams(chosen())}`;
  }

  async function search(filter, earlier, after = null) {
    const number = ++latest;
    const loadPage = (page) => api.get(`${route}?${new URLSearchParams({ ...filter, ...page })}`);
    const { rows, next } = await logRows(loadPage, after);
    const all = [...earlier, ...rows];
    if (number === latest) {
      results.replaceChildren(table(caption, columns, all, next ? 'Nothing matches so far.' : 'Nothing matches.'),
        next === null
          ? ''
          : el('div', { class: 'row end' }, button('Older', () => attempt(() => search(filter, all, next)))));
    }
  }

  updateLink();
  await search(fixed, []);
  return card('', form, results);
}

/** The parameters of the API. Days begin in the browser's time zone. */
function filterOf(form, space, actor) {
  const { from, to, ...others } = valuesOf(form);
  const start = (day, later) => {
    const time = new Date(`${day}T00:00`);
    time.setDate(time.getDate() + later);
    return time.toJSON();
  };
  return Object.fromEntries(
    Object.entries({
      ...others,
      space: shortName(space),
      actor: shortName(actor),
      from: from && start(from, 0),
      until: to && start(to, 1),
    }).filter(([, value]) => value),
  );
}
