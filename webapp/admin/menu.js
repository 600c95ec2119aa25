// The menu of a table row.

import { el } from './dom.js';

/** A button and the menu that it opens. `actions` are pairs of a label and a function; `subject` names the row. */
export function rowMenu(subject, actions) {
  const menu = el('div', { class: 'row-menu', popover: true },
    actions.map(([label, act]) =>
      el('button', {
        type: 'button',
        'aria-label': `${label} ${subject}`,
        click: () => {
          menu.hidePopover();
          act();
        },
      }, label)
    ));
  const opener = el('button', {
    class: 'small quiet',
    type: 'button',
    'aria-label': `Actions for ${subject}`,
    click: () => {
      const box = opener.getBoundingClientRect();
      menu.style.top = `${box.bottom + scrollY}px`;
      menu.style.right = `${document.documentElement.clientWidth - box.right}px`;
    },
  }, '•••');
  opener.popoverTargetElement = menu;
  return [opener, menu];
}
