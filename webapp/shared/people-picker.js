// The field in which a person or a group is chosen. It is a combobox, and no datalist, because a browser would hide
// the people that the server has found by their address. Its styles are in forms.css.

import { el } from './dom.js';
import { VERBATIM, field } from './forms.js';
import { drive, send } from './http.js';
import { faceTile, iconTile } from './icons.js';
import { t } from './language.js';

const DEBOUNCE_MS = 150; // after the last keystroke
const MOST_SHOWN = 20; // as many as the server finds

/** @typedef {{Name: string, DisplayName: string, IsGroup?: boolean}} Person */

/**
 * @typedef {object} Picker
 * @property {HTMLElement} element
 * @property {HTMLInputElement} input
 * @property {() => string} value the short name of the person that was picked from the list, or else the typed text
 * @property {() => Promise<Person>} chosen the person that was picked, or whose whole name was typed; else it fails
 * @property {() => void} clear
 */

let pickers = 0;

/** The avatar of a person, or the icon of a group. */
export const tileOfPerson = ({ DisplayName, IsGroup = false }) => IsGroup ? iconTile('people') : faceTile(DisplayName);

/**
 * @param {string} label
 * @param {import('./forms.js').InputAttributes} attributes of the input, such as its `name`
 * @param {object} [options]
 * @param {Person[]} [options.among] the people to choose from; by default all groups and enabled accounts
 * @param {(person: Person) => boolean} [options.accepts] narrows them
 * @param {(person: Person) => unknown} [options.onPick]
 * @param {string} [options.hint]
 * @returns {Picker}
 */
export function peoplePicker(label, attributes, { among, accepts = () => true, onPick, hint } = {}) {
  const id = `people-${++pickers}`;
  const list = el('ul', {
    id,
    role: 'listbox',
    'aria-label': t('Suggestions'),
    hidden: true,
    tabindex: -1,
    mousedown: (event) => event.preventDefault(), // the field keeps the focus
  });
  const status = el('span', { class: 'spoken', role: 'status' });
  const labelled = field(label, {
    maxlength: 254,
    placeholder: among ? t('Name') : t('Name or e-mail'),
    ...VERBATIM,
    ...attributes,
    role: 'combobox',
    'aria-controls': id,
    'aria-expanded': 'false',
    'aria-autocomplete': 'list',
    input: onInput,
    click: suggestSoon,
    blur: close,
    keydown: onKey,
  }, hint);
  const input = labelled.control;
  let timer;
  let active = -1;
  let picked = null; // until the text is changed

  async function search(text) {
    const found = among?.filter((one) => matches(one, text))
      ?? await send('GET', drive(`people?q=${encodeURIComponent(text)}`));
    return found.filter(accepts);
  }

  function onInput() {
    picked = picked?.DisplayName === input.value ? picked : null;
    suggestSoon();
  }

  function suggestSoon() {
    clearTimeout(timer);
    const own = setTimeout(async () => {
      const found = await search(picked ? '' : input.value).catch(() => []); // the name can still be typed
      if (timer === own) {
        show(found.slice(0, MOST_SHOWN));
        status.textContent = t('{count, plural, one {# suggestion} other {# suggestions}}', {
          count: list.children.length,
        });
      }
    }, DEBOUNCE_MS);
    timer = own;
  }

  function close() {
    clearTimeout(timer);
    timer = null;
    status.textContent = '';
    show([]);
  }

  function pick(person) {
    input.value = person.DisplayName;
    picked = person;
    input.dispatchEvent(new Event('input', { bubbles: true })); // for the form
    close();
    onPick?.(person);
  }

  function show(people) {
    list.replaceChildren(
      ...people.map((person, index) =>
        el('li', { id: `${id}-${index}`, role: 'option', click: () => pick(person) }, tileOfPerson(person),
          el('span', {}, person.DisplayName),
          el('small', {},
            [hasNamesake(person, people) && person.Name, person.IsGroup && t('Group')].filter(Boolean).join(' · ')))
      ),
    );
    list.hidden = people.length === 0;
    input.ariaExpanded = String(!list.hidden);
    activate(-1);
  }

  function activate(index) {
    active = index;
    [...list.children].forEach((item, at) => item.setAttribute('aria-selected', String(at === index)));
    input.setAttribute('aria-activedescendant', list.children[index]?.id ?? '');
    list.children[index]?.scrollIntoView({ block: 'nearest' });
  }

  function onKey(event) {
    const { length } = list.children;
    const action = length === 0 ? { ArrowDown: suggestSoon }[event.key] : {
      ArrowDown: () => activate((active + 1) % length),
      ArrowUp: () => activate((active > 0 ? active : length) - 1),
      Enter: active >= 0 && (() => list.querySelectorAll('li')[active].click()),
      Escape: close,
    }[event.key];
    if (action) {
      event.preventDefault();
      action();
    } else if (event.key === 'Enter') {
      close();
    }
  }

  const value = () => picked?.Name ?? input.value.trim();
  return {
    element: el('div', { class: 'people-picker' }, labelled, list, status),
    input,
    value,
    chosen: async () => picked ?? named(await search(value()), value()),
    clear() {
      picked = null;
      input.value = '';
    },
  };
}

/** Whether only the short name tells a person from another one in the list. */
export const hasNamesake = (person, people) =>
  people.some((other) => other !== person && other.DisplayName === person.DisplayName);

const plain = (text) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

const matches = ({ Name, DisplayName }, text) =>
  plain(text).split(/\s+/).every((word) => plain(`${Name} ${DisplayName}`).includes(word));

/** The person with this short name or display name. Fails unless there is exactly one. */
function named(people, text) {
  const fitting = people.filter(({ Name, DisplayName }) => [plain(Name), plain(DisplayName)].includes(plain(text)));
  if (fitting.length !== 1) {
    throw new Error(t('Choose a name from the list.'));
  }
  return fitting[0];
}
