// The roles in a group.

import { el } from './dom.js';
import { t } from './language.js';

/** For each role, from the lowest up: its name for people, and what it allows. */
export const ROLES = {
  viewer: [t('Viewer'), t('Opens and downloads files.')],
  editor: [t('Editor'), t('Also adds, changes, deletes and shares files.')],
  manager: [t('Manager'), t('Also decides about members, storage and history.')],
};

/** A list to choose a role from, with `role` chosen. */
export const roleSelect = (role, attributes) =>
  el('select', attributes,
    Object.entries(ROLES).map(([value, [title]]) => el('option', { value, selected: value === role }, title)));
