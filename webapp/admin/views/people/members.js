// The members of a group with their roles, as fields of a form.

import { option } from '../../../shared/forms.js';
import { confirmHandOver, linksOf } from '../../../shared/hand-over.js';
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
    const choice = roleSelect(role ?? 'editor', {
      name: `role:${Name}`,
      'aria-label': `Role of ${DisplayName}`,
      hidden: !role,
    });
    return el('div', {},
      option(DisplayName, {
        type: 'checkbox',
        name: `member:${Name}`,
        checked: Boolean(role),
        change: ({ target }) => choice.toggleAttribute('hidden', !target.checked),
      }, DisplayName !== Name && Name), choice);
  };
  const isMember = ({ Name }) => group.Members.includes(Name);
  return accounts.length > 0
    && el('fieldset', {}, el('legend', {}, 'Members'),
      el('div', { class: 'members' }, [...accounts.filter(isMember), ...accounts.filter((one) => !isMember(one))]
        .map(line)),
      el('small', { class: 'roles' },
        Object.values(ROLES).map(([title, allows]) => el('span', {}, el('b', {}, `${title}: `), allows))));
}

/** Sends what the values of `membersField` change. If links would stop, first asks which of them the group keeps. */
export async function saveMembers(group, accounts, values) {
  const changes = accounts
    .map(({ Name }) => ({ Name, role: `member:${Name}` in values ? values[`role:${Name}`] : null }))
    .filter(({ Name, role }) => role !== roleOf(group, Name));
  const save = async () => {
    for (const { Name, role } of changes) {
      const url = `accounts/${group.Name}/members/${Name}`;
      await (role ? api.put(`${url}?role=${role}`) : api.remove(url));
    }
  };
  const links = [];
  for (const { Name } of changes.filter((one) => mayShare(roleOf(group, one.Name)) && !mayShare(one.role))) {
    links.push(...await linksOf(Name, group.Name));
  }
  if (links.length === 0) {
    await save();
  } else if (
    !await confirmHandOver({
      title: 'Keep their links?',
      label: 'Save members',
      links,
      to: group.Name,
      text: 'The links of people who leave the group, or become viewers, stop.',
    }, save)
  ) {
    throw new Error('The members are not saved.');
  }
}

const mayShare = (role) => ['editor', 'manager'].includes(role);
