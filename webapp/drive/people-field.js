// The field `name`, which suggests people and groups. It is no datalist, because a browser would hide the people that
// the server has found by their address.

import { el } from '../shared/dom.js';
import { VERBATIM, field } from '../shared/forms.js';
import { drive, send } from '../shared/http.js';
import { faceTile, iconTile } from '../shared/icons.js';

const DEBOUNCE_MS = 150; // after the last keystroke
const MOST_SHOWN = 5;

/** `excluded` are the names that are not suggested. */
export function peopleField(label, excluded) {
  const list = el('ul', {
    id: 'people',
    role: 'listbox',
    'aria-label': 'Suggestions',
    hidden: true,
    mousedown: (event) => event.preventDefault(),
  }); // the field keeps the focus
  const labelled = field(label, {
    name: 'name',
    required: true,
    maxlength: 254,
    placeholder: 'Name or e-mail address',
    ...VERBATIM,
    role: 'combobox',
    'aria-controls': 'people',
    'aria-expanded': 'false',
    'aria-autocomplete': 'list',
    input: suggestSoon,
    click: suggestSoon,
    blur: close,
    keydown: onKey,
  });
  const input = labelled.control;
  let timer;
  let active = -1;

  function suggestSoon() {
    clearTimeout(timer);
    const own = setTimeout(async () => {
      const found = await send('GET', drive(`people?q=${encodeURIComponent(input.value)}`)).catch(() => []);
      if (timer === own) {
        show(found.filter(({ Name }) => !excluded.includes(Name)).slice(0, MOST_SHOWN));
      }
    }, DEBOUNCE_MS);
    timer = own;
  }

  function close() {
    clearTimeout(timer);
    timer = null;
    show([]);
  }

  function show(people) {
    list.replaceChildren(
      ...people.map(({ Name, DisplayName, IsGroup }, index) =>
        el('li', {
          id: `person-${index}`,
          role: 'option',
          click: () => {
            input.value = Name;
            close();
          },
        }, IsGroup ? iconTile('people') : faceTile(DisplayName), el('span', {}, DisplayName),
          el('small', {}, [DisplayName !== Name && Name, IsGroup && 'group'].filter(Boolean).join(' · ')))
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

  return el('div', { class: 'suggesting' }, labelled, list);
}
