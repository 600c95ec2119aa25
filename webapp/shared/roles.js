// The roles in a group.

import { el } from './dom.js';

/** For each role, from the lowest up: its name for people, and what it allows. */
export const ROLES = {
  viewer: ['Viewer', 'Opens and downloads files.'],
  editor: ['Editor', 'Also adds, changes, deletes and shares files.'],
  manager: ['Manager', 'Also decides about members, storage and history.'],
};

/** A list to choose a role from, with `role` chosen. */
export const roleSelect = (role, attributes) =>
  el('select', attributes,
    Object.entries(ROLES).map(([value, [title]]) => el('option', { value, selected: value === role }, title)));
