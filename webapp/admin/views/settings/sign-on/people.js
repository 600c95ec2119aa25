// The people of a provider: those who wait for a link to an account, and those who have one.

import { button, cancelButton, confirmAction, field, form, openDialog, submit } from '../../../../shared/forms.js';
import { faceTile } from '../../../../shared/icons.js';
import { peoplePicker } from '../../../../shared/people-picker.js';
import * as api from '../../../api.js';
import { card, el, facts, nameCell, pill, table } from '../../../dom.js';
import { ago, plural } from '../../../format.js';

const MAX_ROWS = 200; // the search finds the others

const titleOf = ({ DisplayName, Name }) => DisplayName ?? Name;
const personColumn = {
  title: 'Person',
  cell: (person) =>
    nameCell(faceTile(titleOf(person)), titleOf(person),
      [person.Name, person.Email !== person.Name && person.Email].filter(Boolean).join(' · ')),
};
const action = (label, person, click) => button(label, click, 'small', titleOf(person));

/** False if no person waits. */
export function waitingCard(provider, tools) {
  const waiting = provider.people.filter(({ Account }) => Account === null);
  const dismiss = ({ Subject }) =>
    tools.attempt(() => api.post(`providers/${provider.Kind}/unlink`, { Subject }).then(tools.reload));
  return waiting.length > 0
    && card(`People of ${provider.Name} without an account`,
      el('p', { class: 'hint' }, 'A person whose account was unlinked or deleted, or whose name or address an account '
        + 'here has, cannot sign in until you decide. The others, and those whom you dismiss, get a new account at '
        + 'their next sign-in.'),
      table(`People of ${provider.Name} without an account`, [
        personColumn,
        { title: 'Suggested account', cell: ({ Namesake }) => Namesake ?? 'None' },
        {
          title: 'Actions',
          spoken: true,
          kind: 'actions',
          cell: (person) => [
            action('Link', person, () => link(provider, person, tools)),
            ' ',
            action('Dismiss', person, () => dismiss(person)),
          ],
        },
      ], waiting));
}

function link({ Kind, Name }, person, { notify, reload }) {
  const dialog = openDialog(`Link ${titleOf(person)}`);
  const account = peoplePicker('Account', { name: 'account', value: person.Namesake }, {
    accepts: ({ IsGroup }) => !IsGroup,
    hint: 'Leave it empty to create a new account.',
  });
  dialog.show(
    form([
      facts([
        ['User name', person.Name],
        ['E-mail address', person.Email],
        ['Groups', person.Groups.join(', ')],
        ['Id', person.Subject],
      ]),
      account.element,
      el('p', {}, 'This person gets all files of that account, and its app passwords and keys get the groups of this '
        + 'person. So make sure that both are the same person: an equal name or address is no proof. The account '
        + `signs in with ${Name} from now on: its password ends${Kind === 'oidc' ? ', unless it is your own' : ''}.`),
    ], [cancelButton(dialog), submit('Link')], async () => {
      const isTypedOrPicked = !['', person.Namesake].includes(account.value());
      const Account = isTypedOrPicked ? (await account.chosen()).Name : account.value() || null;
      await api.post(`providers/${Kind}/link`, { Subject: person.Subject, Account });
      dialog.close();
      await reload();
      notify(`${titleOf(person)} can sign in now.`);
    }),
  );
}

/** False if no account is linked. */
export function linkedCard({ Kind, Name, people }, { notify, reload }) {
  const linked = people.filter(({ Account }) => Account !== null)
    .sort((one, other) => one.Account.localeCompare(other.Account));
  const unlink = (person) =>
    confirmAction(`Unlink ${person.Account}?`, `${titleOf(person)} is signed out, and waits `
      + 'for a new link. The account keeps its files, groups, app passwords and keys; to end its access, disable it '
      + 'under People.', 'Unlink', async () => {
      await api.post(`providers/${Kind}/unlink`, { Subject: person.Subject });
      await reload();
      notify(`${person.Account} is no longer linked.`);
    });
  const list = el('div');
  const search = (words) => list.replaceChildren(table(`Accounts linked to ${Name}`, [
    personColumn,
    {
      title: 'Account',
      cell: ({ Account, LinkedBy }) => [Account, LinkedBy && el('p', { class: 'under' }, `Linked by ${LinkedBy}`)],
    },
    {
      title: 'Last sign-in',
      kind: 'nowrap',
      cell: ({ SignedInAt, IsPaused }) => [
        ago(SignedInAt),
        ' ',
        IsPaused && pill('Paused', 'warm'),
      ],
    },
    {
      title: 'Actions',
      spoken: true,
      kind: 'actions',
      cell: (person) => action('Unlink', person, () => unlink(person)),
    },
  ], linked.filter((person) =>
    `${person.Account} ${person.DisplayName} ${person.Email}`.toLowerCase()
      .includes(words.toLowerCase())
  ).slice(0, MAX_ROWS), 'No account matches.'));
  search('');
  return linked.length > 0
    && el('details', { class: 'card' }, el('summary', {}, `${plural(linked.length, 'account')} linked to ${Name}`),
      linked.length > MAX_ROWS
        && field('Find an account', { type: 'search', input: ({ target }) => search(target.value) }), list);
}
