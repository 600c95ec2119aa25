// The dialog with the members of a group. Managers and administrators change them there, and each change is saved at
// once. Its styles are in forms.css.

import { el } from './dom.js';
import { compareNames, sentence } from './format.js';
import { doneButton, errorLine, form, iconButton, openDialog, submit } from './forms.js';
import { confirmHandOver, linksOf } from './hand-over.js';
import { drive, send } from './http.js';
import { t } from './language.js';
import { hasNamesake, peoplePicker, tileOfPerson } from './people-picker.js';
import { ROLES, roleSelect } from './roles.js';

const membersUrl = (group, name = '') =>
  drive(`groups/${encodeURIComponent(group.Name)}/members${name && `/${encodeURIComponent(name)}`}`);

/**
 * Resolves when the dialog is closed.
 * @param {{Name: string, DisplayName: string}} group
 */
export async function openMembers(group) {
  const dialog = openDialog(t('Members of {group}', { group: group.DisplayName }));
  try {
    const [session, members] = await Promise.all([send('GET', drive('session')), send('GET', membersUrl(group))]);
    dialog.show(...new MemberList(group, session, members, dialog.close).elements, doneButton(dialog));
  } catch (failure) {
    dialog.show(errorLine(failure), doneButton(dialog));
  }
  return dialog.closed;
}

/** A row of a list with the class members. */
export const memberRow = (member, about, ...controls) =>
  el('li', {}, tileOfPerson(member), el('div', {}, member.DisplayName, about && el('small', {}, about)), controls);

class MemberList {
  #group;
  #session;
  #members;
  #close;
  #list = el('ul', { class: 'members', 'aria-label': t('Members'), tabindex: 0 });
  #note = el('p', { class: 'soft' });
  #error = el('p', { class: 'error', role: 'alert' });
  #saved = el('p', { class: 'spoken', role: 'status' });
  #adding = this.#addForm();
  #roles = el('p', { class: 'roles' },
    Object.values(ROLES).map(([title, allows]) => el('span', {}, el('b', {}, title), ' · ', allows)));

  elements = [this.#adding, this.#list, this.#note, this.#error, this.#roles, this.#saved];

  constructor(group, session, members, close) {
    this.#group = group;
    this.#session = session;
    this.#members = members;
    this.#close = close;
    this.#draw();
  }

  get #isManager() {
    return this.#members.some(({ Name, Role }) => Name === this.#session.Account && Role === 'manager');
  }

  #draw() {
    const mayChange = this.#isManager || this.#session.IsAdministrator;
    const members = this.#members.toSorted((one, other) => compareNames(one.DisplayName, other.DisplayName));
    const focused = this.#list.querySelector(':focus')?.getAttribute('data-member');
    this.#adding.hidden = !mayChange;
    this.#list.replaceChildren(...members.map((member) =>
      memberRow(member, [
        member.Name === this.#session.Account && t('You'),
        hasNamesake(member, members) && member.Name,
        member.IsDisabled && t('Account disabled'),
      ].filter(Boolean).join(' · '), ...mayChange ? this.#controls(member) : [el('small', {}, ROLES[member.Role][0])])
    ));
    this.#note.textContent = members.length === 0 ? t('No members yet.') : t('Administrators run this group.');
    this.#note.hidden = members.some(({ Role, IsDisabled }) => Role === 'manager' && !IsDisabled);
    [...this.#list.querySelectorAll('select')].find(({ dataset }) => dataset.member === focused)?.focus();
  }

  async #reload() {
    this.#members = await send('GET', membersUrl(this.#group));
    this.#draw();
  }

  #addForm() {
    const picker = peoplePicker(t('Add a member'), { name: 'person', required: true }, {
      accepts: ({ Name, IsGroup }) => !IsGroup && !this.#members.some((member) => member.Name === Name),
    });
    const role = el('label', { class: 'labelled' }, t('Role'), roleSelect('editor', { name: 'role' }));
    const element = form([picker.element, role], [submit(t('Add'))], async (values) => {
      const { Name, DisplayName } = await picker.chosen();
      await send('PUT', membersUrl(this.#group, Name), { Role: values.role });
      picker.clear();
      picker.input.focus();
      await this.#reload();
      this.#saved.textContent = t('{name} is a member now.', { name: DisplayName });
    });
    element.classList.add('add-member');
    return element;
  }

  #controls(member) {
    const attempt = async (change) => {
      this.#error.textContent = '';
      try {
        await change();
      } catch (failure) {
        this.#error.textContent = sentence(failure.message);
        this.#draw();
      }
    };
    return [
      roleSelect(member.Role, {
        'aria-label': t('Role: {name}', { name: member.DisplayName }),
        'data-member': member.Name,
        change: ({ target }) => attempt(() => this.#setRole(member, target.value)),
      }),
      iconButton('remove', t('Remove'), member.DisplayName, () => attempt(() => this.#remove(member))),
    ];
  }

  async #setRole({ Name, DisplayName }, Role) {
    const save = () => send('PUT', membersUrl(this.#group, Name), { Role });
    const links = Role === 'viewer' ? await this.#linksAtStake(Name) : [];
    const question = this.#questionBefore(Name, DisplayName, Role, links);
    if (question) {
      await confirmHandOver({ ...question, label: t('Change role'), links, to: this.#heir() }, save);
    } else {
      await save();
      this.#saved.textContent = t('Saved.');
    }
    await this.#reload();
  }

  /** Returns what to ask before a change of role that choosing the old role again may not undo; else null. */
  #questionBefore(shortName, name, role, links) {
    if (role === 'manager') {
      return {
        title: t('Make {name} a manager?', { name }),
        text: t('Managers add and remove members, and can delete files forever.'),
      };
    }
    if (shortName === this.#session.Account && !this.#session.IsAdministrator) {
      return {
        title: t('Stop being a manager?'),
        text: t('Only another manager or an administrator can give you the role back.'),
      };
    }
    return links.length > 0
      ? { title: t('Make {name} a viewer?', { name }), text: t('Viewers cannot share, so their links stop.') }
      : null;
  }

  async #remove({ Name, DisplayName }) {
    const isRemoved = await confirmHandOver({
      title: t('Remove {name}?', { name: DisplayName }),
      label: t('Remove'),
      kind: 'danger',
      text: t('{name} loses access to the group’s files. The files stay. If the members come from your company’s '
        + 'sign-in system, have the person removed there too.', { name: DisplayName }),
      links: await this.#linksAtStake(Name),
      to: this.#heir(),
    }, () => send('DELETE', membersUrl(this.#group, Name)));
    if (isRemoved && Name === this.#session.Account && !this.#session.IsAdministrator) {
      this.#close();
    } else if (isRemoved) {
      await this.#reload();
      this.#list.focus();
    }
  }

  /** The other managers decide about one's own links. */
  #linksAtStake(name) {
    return name === this.#session.Account ? [] : linksOf(name, this.#group.Name);
  }

  /** A manager takes links over in person; an administrator hands them to the group. */
  #heir() {
    return this.#isManager ? undefined : this.#group.Name;
  }
}
