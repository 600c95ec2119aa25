// Menus. On a phone they open at the bottom of the screen.

import { el } from './dom.js';
import { icon } from './icons.js';

const MARGIN = 4; // px between a menu and its button, or the edge of the window
const STEPS = { ArrowDown: 1, ArrowUp: -1 };

/**
 * Opens a menu below the button `opener`, or at the pointer of `event`. `groups` are lists of
 * {label, icon, run, shortcut}, with lines between them.
 */
export function openMenu(opener, title, groups, event = null) {
  const close = () => {
    menu.hidePopover();
    opener.focus({ preventScroll: true });
  };
  const entry = (action) =>
    el('button', {
      type: 'button',
      role: 'menuitem',
      'aria-label': action.label,
      'aria-keyshortcuts': action.shortcut,
      click: () => {
        close();
        action.run();
      },
    }, icon(action.icon), action.label,
      action.shortcut && el('kbd', { 'aria-hidden': 'true', 'data-keys': action.shortcut.replace('Delete', 'Del') }));
  const menu = el('div', {
    class: 'menu',
    popover: true,
    role: 'menu',
    'aria-label': title,
    keydown: (press) => handleKey(press, close),
    toggle: ({ newState }) => newState === 'closed' && menu.remove(),
  }, el('p', { 'aria-hidden': 'true' }, title),
    groups.filter((group) => group.length > 0).flatMap((group) => [el('hr'), ...group.map(entry)]));
  document.getElementById('main').append(menu);
  menu.showPopover();
  const { right, bottom } = opener.getBoundingClientRect();
  place(menu, event?.clientX ?? right - menu.offsetWidth, event?.clientY ?? bottom + MARGIN);
  menu.querySelector('button')?.focus();
}

function place(menu, left, top) {
  const within = (wanted, room) => `${Math.max(MARGIN, Math.min(wanted, room - MARGIN))}px`;
  menu.style.setProperty('--left', within(left, document.documentElement.clientWidth - menu.offsetWidth));
  menu.style.setProperty('--top', within(top, innerHeight - menu.offsetHeight));
}

function handleKey(event, close) {
  const entries = [...event.currentTarget.querySelectorAll('button')];
  event.stopPropagation();
  if (event.key in STEPS) {
    event.preventDefault();
    entries.at((entries.indexOf(event.target) + STEPS[event.key]) % entries.length).focus();
  } else if (event.key === 'Escape' || event.key === 'Tab') {
    close();
  }
}
