// The filters above the results of a search, and the button below them.

import { shortName } from '../../shared/display-names.js';
import { el, replaceIfChanged } from '../../shared/dom.js';
import { button, cancelButton, form, openDialog, submit } from '../../shared/forms.js';
import { t } from '../../shared/language.js';
import { peoplePicker } from '../../shared/people-picker.js';
import { FILTERS } from './choices.js';
import { currentQuery, hasFilters, queryHash } from './query.js';

const OTHER_PERSON = '*'; // no account has this name
const [bar, list, more] = ['filters', 'list', 'more-results'].map((id) => document.getElementById(id));
let lastFolder = null;

/** Must be called for every view, before its list is drawn. */
export function showSearchControls(view) {
  const query = currentQuery();
  bar.hidden = !query;
  more.hidden = !view.showMore;
  more.textContent = query ? t('Show more results') : t('Show older');
  more.onclick = view.showMore;
  list.classList.toggle('has-passages', view.items.some((item) => item.Passage));
  if (query) {
    showFilters(query);
  } else {
    lastFolder = view.folder;
  }
}

function showFilters(query) {
  const focused = bar.querySelector('select:focus')?.getAttribute('name');
  replaceIfChanged(bar, FILTERS.map((filter) => menu(filter, query)), hasFilters(query)
    && button(t('Clear filters'), () => location.replace(queryHash({ text: currentQuery().text })), 'quiet'));
  for (const select of bar.querySelectorAll('select')) {
    select.selectedIndex = Math.max(0, [...select.options].findIndex(({ value }) => value === query[select.name]));
    if (select.name === focused) {
      select.focus();
    }
  }
}

function menu({ name, label, any, choices }, query) {
  const change = ({ target }) => (target.value === OTHER_PERSON ? askPerson() : setFilter(name, target.value));
  return el('select', { name, 'aria-label': label, change }, el('option', { value: '' }, any),
    choices(query[name], lastFolder).map(({ value, text }) => el('option', { value }, text)),
    name === 'by' && el('option', { value: OTHER_PERSON }, t('By another person…')));
}

const setFilter = (name, value) => location.replace(queryHash({ ...currentQuery(), [name]: value }));

function askPerson() {
  showFilters(currentQuery()); // the menu shows its old choice if the user cancels
  const dialog = openDialog(t('Last changed by'));
  const person = peoplePicker(t('Person'), { name: 'name', required: true }, { accepts: ({ IsGroup }) => !IsGroup });
  dialog.show(form([person.element], [cancelButton(dialog), submit(t('Show files'))], () => {
    dialog.close();
    setFilter('by', shortName(person.value()).toLowerCase());
  }));
}
