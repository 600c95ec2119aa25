// A list in which a person ticks items. Its styles are in forms.css.

import { el } from './dom.js';
import { button, option } from './forms.js';
import { t } from './language.js';

const PAGE = 200; // rows that are drawn at a time

/**
 * Returns {element, ticked}. Items are {label, hints, isTicked}; each hint is a line. `ticked()` returns the ticked
 * items, also those that are not drawn yet. A list without items is hidden.
 */
export function tickList(legend, items) {
  const chosen = new Set(items.filter(({ isTicked }) => isTicked));
  const rows = el('div');
  const tick = (some) => ({ target }) => {
    some.forEach((item) => (target.checked ? chosen.add(item) : chosen.delete(item)));
    update();
  };
  const all = option(t('Select all {count}', { count: items.length }), { type: 'checkbox', change: tick(items) });
  const more = button(t('Show more'), drawPage);

  function update() {
    rows.querySelectorAll('input').forEach((box, index) => {
      box.checked = chosen.has(items[index]);
    });
    all.control.checked = chosen.size === items.length;
    all.control.indeterminate = chosen.size > 0 && chosen.size < items.length;
  }

  function drawPage() {
    const drawn = rows.childElementCount;
    rows.append(
      ...items.slice(drawn, drawn + PAGE).map((item) =>
        option(item.label, { type: 'checkbox', change: tick([item]) },
          item.hints.filter(Boolean).map((hint) => el('span', {}, hint)))
      ),
    );
    more.hidden = rows.childElementCount === items.length;
    update();
  }

  drawPage();
  return {
    element: el('fieldset', { class: 'ticks', hidden: items.length === 0 }, el('legend', {}, legend),
      items.length > 1 && all, rows, more),
    ticked: () => items.filter((item) => chosen.has(item)),
  };
}
