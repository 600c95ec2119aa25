// The groups of the account. #groups/NAME shows the members of one, which its managers can change.

import { el } from '../../shared/dom.js';
import { bytes, sentence } from '../../shared/format.js';
import { VERBATIM, button, field, form, openDialog, option, submit } from '../../shared/forms.js';
import { confirmHandOver, linksOf } from '../../shared/hand-over.js';
import { drive, send, withMessages } from '../../shared/http.js';
import { faceTile, iconTile } from '../../shared/icons.js';
import { empty, head, row } from '../../shared/parts.js';
import { ROLES, roleSelect } from '../../shared/roles.js';
import { usage } from '../../shared/usage.js';
import { editHistory } from './storage.js';

const DEBOUNCE_MS = 200;

const membersUrl = (group, name) => drive(`groups/${group.Name}/members${name ? `/${encodeURIComponent(name)}` : ''}`);
const link = (href, text) => el('a', { class: 'button', href }, text);

/** @type {import('../main.js').View} */
export const groups = {
  title: 'Groups',
  icon: 'people',
  async build({ session, reload, place }) {
    const all = (await send('GET', drive('account'))).Spaces.filter((space) => space.IsGroup);
    const group = all.find(({ Name }) => Name === place.replaceAll('%20', ' '));
    if (group) {
      return showGroup(group, session, reload);
    }
    return [
      head('Groups', 'A group has files of its own. They stay when a member leaves.'),
      all.length === 0
        ? empty('people', 'You are in no group', 'An administrator creates groups, and their managers add members.')
        : el('ul', { class: 'rows' },
          all.map(({ Name, DisplayName, Role, Used }) =>
            row({
              tile: iconTile('people'),
              name: DisplayName,
              href: `#groups/${Name}`,
              about: `${ROLES[Role][0]} · ${bytes(Used)}`,
            },
              el('a', { class: 'button', href: `#groups/${Name}`, 'aria-label': `Members: ${DisplayName}` },
                'Members'))
          )),
    ];
  },
};

async function showGroup(group, session, reload) {
  const members = await send('GET', membersUrl(group));
  const isManaged = group.Role === 'manager' || session.IsAdministrator;
  const managers = members.filter(({ Role, IsDisabled }) => Role === 'manager' && !IsDisabled);
  const [title] = ROLES[group.Role];
  return [
    head(group.DisplayName, `Your role: ${title}.${managers.length > 0 ? '' : ' Administrators run this group.'}`,
      link(`../drive/#files/${group.Name}/`, 'Open files'),
      isManaged && button('Add a member', () => addMember(group, members, reload), 'primary')),
    el('ul', { class: 'rows', 'aria-label': 'Members' }, members.map((member) =>
      row({
        tile: faceTile(member.DisplayName),
        name: member.DisplayName,
        about: [
          member.Name === session.Account && 'You',
          members.some((other) => other !== member && other.DisplayName === member.DisplayName) && member.Name,
          member.IsDisabled && 'disabled',
        ].filter(Boolean).join(' · '),
      }, ...isManaged
        ? controls(group, member, session, reload)
        : [el('span', { class: 'badge' }, ROLES[member.Role][0])])
    )),
    isManaged
    && el('section', { class: 'part' },
      el('div', { class: 'head' }, el('div', {}, el('h2', {}, 'Storage and history'))),
      el('div', { class: 'card stack' }, usage(group),
        el('div', { class: 'actions' }, button('Keep versions for…', () => editHistory(group, reload)),
          link(`../drive/#trash/${group.Name}`, 'Trash and rewind'), link('#storage', 'Where files are stored')))),
  ];
}

function controls(group, { Name, DisplayName, Role }, session, reload) {
  const url = membersUrl(group, Name);
  const isSelf = Name === session.Account;
  const linksAtStake = () => (isSelf ? [] : linksOf(Name, group.Name)); // the other managers decide about mine
  const setRole = async (role) => {
    const save = () => send('PUT', url, { Role: role });
    const links = role === 'viewer' ? await linksAtStake() : [];
    if (links.length > 0) {
      return confirmHandOver({
        title: `Make ${DisplayName} a viewer?`,
        label: 'Change role',
        links,
        text: 'Viewers cannot share, so their links stop.',
      }, save).then(reload);
    }
    await save();
    document.getElementById('spoken').textContent = `${DisplayName}: ${ROLES[role][0]}`;
    return isSelf && reload();
  };
  const remove = async () =>
    confirmHandOver({
      title: `Remove ${DisplayName}?`,
      label: 'Remove',
      kind: 'danger',
      links: await linksAtStake(),
      text: `${DisplayName} loses access to the group’s files. The files stay. If the group follows your company’s `
        + 'directory, have them removed there too, or they come back.',
    }, () => send('DELETE', url).then(reload));
  const explain = ({ message }) => {
    const dialog = openDialog('Nothing is changed');
    dialog.show(el('p', {}, sentence(message)), el('div', { class: 'buttons' }, button('OK', dialog.close)));
    dialog.closed.then(reload);
  };
  const change = ({ target }) => setRole(target.value).catch(explain);
  return [
    roleSelect(Role, { 'aria-label': `Role: ${DisplayName}`, change }),
    button('Remove', () => remove().catch(explain), '', DisplayName),
  ];
}

function addMember(group, members, reload) {
  const dialog = openDialog(`Add a member to ${group.DisplayName}`);
  const names = el('datalist', { id: 'people' });
  let timer;
  const suggest = ({ target }) => {
    clearTimeout(timer);
    timer = setTimeout(async () => {
      const found = await send('GET', drive(`people?q=${encodeURIComponent(target.value.trim())}`))
        .catch(() => []);
      names.replaceChildren(...found.filter((one) => !one.IsGroup && !members.some(({ Name }) => Name === one.Name))
        .map((one) => el('option', { value: one.Name }, one.DisplayName)));
    }, DEBOUNCE_MS);
  };
  dialog.show(
    form([
      field('Person', { name: 'person', required: true, list: 'people', ...VERBATIM, input: suggest, focus: suggest }),
      names,
      el('fieldset', {}, el('legend', {}, 'Role'),
        Object.entries(ROLES).map(([value, [title, allows]]) =>
          option(title, { type: 'radio', name: 'role', value, checked: value === 'editor' }, allows)
        )),
    ], [button('Cancel', dialog.close), submit('Add')], async ({ person, role }) => {
      await send('PUT', membersUrl(group, person.trim()), { Role: role })
        .catch(withMessages({ 404: 'There is no such person. Choose one from the list.' }));
      dialog.close();
      await reload();
    }),
  );
}
