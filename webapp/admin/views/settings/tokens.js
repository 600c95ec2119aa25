// Tokens for programs, and links for people.

import { button, cancelButton, copyField, doneButton, field, form, openDialog, option,
  submit } from '../../../shared/forms.js';
import { offerUndo, undoIcon } from '../../../shared/rewind/offers.js';
import * as api from '../../api.js';
import { confirmByTyping } from '../../confirm.js';
import { card, el, intro, pill, table } from '../../dom.js';
import { ago, at } from '../../format.js';
import { openSecurityCheck } from '../people/lock.js';

export const tokens = {
  title: 'Tokens',
  help: 'docs/administer/administrators.html#create-a-token-for-a-script',
  async show(view, { attempt, notify, reload }) {
    const all = await api.get('tokens');
    const revoke = async (row) => {
      if (
        await confirmByTyping({
          title: `Revoke ${row.Name}?`,
          button: 'Revoke',
          word: 'revoke',
          text: 'Programs that use it are refused from now on, and browsers that signed in with it are signed out.',
        }) && await attempt(() => api.remove(`tokens/${row.Id}`))
      ) {
        await reload();
        notify(`${row.Name} is revoked.`);
        offerUndo(row.Id, row.Name);
      }
    };
    const check = ({ Id, Name }) =>
      attempt(() => openSecurityCheck(`Security check of ${Name}`, { credential: Id }, { reload }));
    const action = (label, row, act) =>
      el('button', {
        class: 'button small',
        type: 'button',
        'aria-label': `${label} ${row.Name}`,
        click: () => act(row),
      }, label);
    const list = card('Tokens and sign-in links', table('Tokens and links', [
      { title: 'Name', cell: (row) => row.Name },
      {
        title: 'Kind',
        cell: (row) => pill(row.Kind.replace('-token', '').replace('writer', 'public files')),
      },
      { title: 'Created', kind: 'nowrap', cell: (row) => at(row.CreatedAt) },
      { title: 'Last used', kind: 'nowrap', cell: (row) => ago(row.UsedAt) },
      { title: 'Ends', kind: 'nowrap', cell: (row) => (row.ExpiresAt ? ago(row.ExpiresAt) : 'when revoked') },
      {
        title: 'Actions',
        spoken: true,
        kind: 'actions',
        cell: (row) => [
          row.UsedAt && undoIcon(row.Id, row.Name),
          ' ',
          action('Check', row, check),
          ' ',
          action('Revoke', row, revoke),
        ],
      },
    ], all, 'There are no tokens or links. Create a token, or run apidrive admin-link for a new sign-in link.'));
    view.replaceChildren(
      intro('Tokens let programs use the API. A sign-in link opens this page once.',
        button('Create…', () => create(reload), 'primary')),
      list,
    );
  },
};

function create(reload) {
  const dialog = openDialog('Create a token or link');
  const role = (value, label, hint) =>
    option(label, { type: 'radio', name: 'role', value, checked: value === 'token' }, hint);
  dialog.show(
    form([
      field('Name', { name: 'name', required: true, maxlength: 64, autocomplete: 'off' }),
      el('fieldset', {}, el('legend', {}, 'Role'),
        role('token', 'Admin token', 'Lets a program do all that this page does, until you revoke it.'),
        role('backup-token', 'Backup token', 'Lets a script run apidrive backup, and nothing else.'),
        role('writer', 'Token for public files',
          'Lets a program store and read where the public may not. It does not open this page.'),
        role('link', 'Sign-in link', 'Lets a person open this page once, within 24 hours.')),
    ], [cancelButton(dialog), submit('Create')], async (values) => {
      const isLink = values.role === 'link';
      const answer = await api.post(isLink ? 'links' : 'tokens', {
        Name: values.name.trim(),
        Kind: isLink ? undefined : values.role,
      });
      dialog.show(el('p', {}, 'Copy it now: it is not shown again.'),
        isLink ? copyField('Link', answer.Url, 'primary') : copyField('Token', answer.Token, 'primary'),
        doneButton(dialog));
      await reload();
    }),
  );
}
