// The members of a group with their roles, as fields of a form.

import { option } from '../../../shared/forms.js';
import { ROLES, roleSelect } from '../../../shared/roles.js';
import * as api from '../../api.js';
import { el } from '../../dom.js';

/** A group that does not exist yet. */
export const NO_MEMBERS = { Members: [], Managers: [], Viewers: [] };

/** The role of a person in a group; null if the person is not a member. */
export function roleOf({ Members, Managers, Viewers }, name) {
  if (Managers.includes(name)) {
    return 'manager';
  }
  return Viewers.includes(name) ? 'viewer' : (Members.includes(name) && 'editor') || null;
}

/** Lists the members first. Only a ticked person has a role to choose. */
export function membersField(group, accounts) {
  const line = ({ Name, DisplayName }) => {
    const role = roleOf(group, Name);
    const choice = roleSelect(role ?? 'editor',
      { name: `role:${Name}`, 'aria-label': `Role of ${DisplayName}`, hidden: !role });
    return el('div', {}, option(DisplayName, { type: 'checkbox', name: `member:${Name}`, checked: Boolean(role),
      change: ({ target }) => choice.toggleAttribute('hidden', !target.checked) }, DisplayName !== Name && Name),
    choice);
  };
  const isMember = ({ Name }) => group.Members.includes(Name);
  return accounts.length > 0 && el('fieldset', {}, el('legend', {}, 'Members'),
    el('div', { class: 'members' }, [...accounts.filter(isMember), ...accounts.filter((one) => !isMember(one))]
      .map(line)),
    el('small', { class: 'roles' }, Object.values(ROLES).map(([title, allows]) =>
      el('span', {}, el('b', {}, `${title}: `), allows))));
}

/** Sends what the values of `membersField` change. */
export async function saveMembers(group, accounts, values) {
  for (const { Name } of accounts) {
    const wanted = `member:${Name}` in values ? values[`role:${Name}`] : null;
    const url = `accounts/${group.Name}/members/${Name}`;
    if (wanted !== roleOf(group, Name)) {
      await (wanted ? api.put(`${url}?role=${wanted}`) : api.remove(url));
    }
  }
}
