// Accounts and groups.

import { button } from '../../shared/forms.js';
import { faceTile, iconTile } from '../../shared/icons.js';
import * as api from '../api.js';
import { card, el, pill, table } from '../dom.js';
import { bytes, date } from '../format.js';
import { createGroup, edit, titleOf } from './people/dialogs.js';
import { invite } from './people/invite.js';
import { inviteMany } from './people/invite-many.js';

const FILTER_THRESHOLD = 10; // accounts and groups; a shorter list has no search field
const USED = {
  title: 'Used',
  kind: 'number spread',
  cell: ({ Used, Quota }) => (Quota === null ? bytes(Used) : `${bytes(Used)} of ${bytes(Quota)}`),
};

export const people = {
  title: 'People',
  help: 'docs/administer/invite.html',
  icon: 'people',
  async show(view, tools) {
    const [all, { Providers }] = await Promise.all([api.get('accounts'), api.get('providers')]);
    const oidc = Providers.find(({ Kind }) => Kind === 'oidc');
    const accounts = all.filter((one) => !one.IsGroup);
    const groups = all.filter((one) => one.IsGroup);
    const groupsOf = (account) => groups.filter((group) => group.Members.includes(account.Name));
    const titlesOf = (names) => accounts.filter(({ Name }) => names.includes(Name)).map(titleOf).join(', ');
    const actions = {
      title: 'Actions',
      spoken: true,
      kind: 'actions',
      cell: (one) =>
        el('button', {
          class: 'button small',
          type: 'button',
          'aria-label': `Edit ${one.Name}`,
          click: () => tools.attempt(() => edit(one, tools)),
        }, 'Edit'),
    };
    const lists = el('div', { class: 'wide-names' });
    const draw = (text) => {
      const matches = (one) => `${one.Name} ${titleOf(one)}`.toLowerCase().includes(text);
      lists.replaceChildren(
        card('Accounts', table('Accounts', [
          { title: 'Name', cell: nameCell },
          { title: 'State', kind: 'spread', cell: state },
          { title: 'Groups', kind: 'spread', cell: (account) => groupsOf(account).map(titleOf).join(', ') },
          USED,
          {
            title: 'Last sign-in',
            kind: 'nowrap spread',
            cell: ({ SignedInAt }) => (SignedInAt ? date(SignedInAt) : 'Never'),
          },
          { title: 'Second factor', kind: 'spread', cell: (account) => secondFactor(account, oidc) },
          actions,
        ], accounts.filter(matches), text
          ? 'No account has this name.'
          : 'There is no account yet. Invite a person: you get a link to send to them.')),
        card('Groups', table('Groups', [
          { title: 'Name', cell: nameCell },
          { title: 'Managers', kind: 'spread', cell: (group) => titlesOf(group.Managers) || 'Administrators' },
          { title: 'Members', kind: 'spread', cell: (group) => titlesOf(group.Members) || 'None yet' },
          USED,
          actions,
        ], groups.filter(matches), text
          ? 'No group has this name.'
          : 'There is no group yet. A group has files that all its members can use.')),
      );
    };
    draw('');
    view.replaceChildren(
      el('div', { class: 'head' }, el('h1', {}, 'People'),
        el('div', { class: 'row' }, button('New group', () => createGroup(groups, tools)),
          button('Invite several', () => tools.attempt(() => inviteMany(tools))),
          button('Invite a person', () => tools.attempt(() => invite(tools)), 'primary'))),
      all.length < FILTER_THRESHOLD
        ? ''
        : card('',
          el('input', {
            class: 'input',
            type: 'search',
            placeholder: 'Search by name',
            'aria-label': 'Search by name',
            input: ({ target }) => draw(target.value.trim().toLowerCase()),
          })),
      lists,
    );
  },
};

function nameCell(one) {
  return el('div', { class: 'named' }, one.IsGroup ? iconTile('people') : faceTile(titleOf(one)),
    el('div', {}, titleOf(one), titleOf(one) !== one.Name && el('p', { class: 'under' }, one.Name),
      !one.IsGroup && el('div', { class: 'folded' }, state(one))));
}

/** A provider of OpenID Connect asks for the second factor itself; a password of the drive goes past it. */
function secondFactor({ HasSecondFactor, HasPassword, Provider }, oidc) {
  if (oidc && Provider === oidc.Name && !HasPassword) {
    return 'Provider decides';
  }
  return HasSecondFactor ? 'On' : 'Off';
}

function state({ IsAdministrator, IsDisabled, LockedAt, IsPaused, HasPassword, Provider }) {
  if (IsDisabled) {
    return LockedAt ? pill('Locked', 'bad') : pill('Disabled', 'warm');
  }
  const active = IsPaused ? pill('Paused', 'warm') : pill('Active');
  return [
    HasPassword || Provider ? active : pill('Invited', 'faint'),
    ' ',
    IsAdministrator && pill('Administrator'),
  ];
}
