// Tokens for programs, and links for people.

import * as api from '../api.js';
import { confirmByTyping } from '../confirm.js';
import { card, el, head, table } from '../dom.js';
import { ago, at } from '../format.js';

export const access = {
  title: 'Access',
  async show(view, { attempt, notify, reload }) {
    const tokens = await api.get('tokens');
    const status = el('div', { role: 'status', 'aria-live': 'polite' });
    const revoke = async (row) => {
      if (await confirmByTyping({
        title: `Revoke ${row.Name}?`, button: 'Revoke', word: 'revoke',
        text: 'Programs that use it are refused from now on, and browsers that signed in with it are signed out.',
      }) && await attempt(() => api.remove(`tokens/${row.Id}`))) {
        await reload();
        notify(`${row.Name} is revoked.`);
      }
    };
    const list = card('In use', table('Tokens and links', [
      { title: 'Name', cell: (row) => row.Name },
      { title: 'Kind', cell: (row) => el('span', { class: 'pill' }, row.Kind) },
      { title: 'Created', kind: 'nowrap', cell: (row) => at(row.CreatedAt) },
      { title: 'Last used', kind: 'nowrap', cell: (row) => ago(row.UsedAt) },
      { title: 'Ends', kind: 'nowrap', cell: (row) => (row.ExpiresAt ? ago(row.ExpiresAt) : 'when revoked') },
      { title: 'Actions', spoken: true,
        cell: (row) => el('button', { class: 'small quiet', type: 'button', 'aria-label': `Revoke ${row.Name}`,
          click: () => revoke(row) }, 'Revoke') },
    ], tokens, 'There are no tokens or links. Create a token, or run apidrive admin-link for a new sign-in link.'));
    view.replaceChildren(head('Access', 'Each secret is shown only once; the server stores only its hash'), status,
      card('Create a token or link', el('div', { class: 'grid' },
        form('A token for a program', 'Create token', 'tokens', (answer) => answer.Token,
          'Send it as Authorization: Bearer …, or sign in with it. It is valid until it is revoked.'),
        form('A token for a writer', 'Create writer token', 'tokens', (answer) => answer.Token,
          'It lets a program store and read even if APIDRIVE_PUBLIC_ACCESS denies that to the public. '
            + 'It does not open this page.', 'writer'),
        form('A link for a person', 'Create link', 'links', (answer) => answer.Url,
          'It opens this page once, within 24 hours.'))), list);

    function form(title, button, route, secret, hint, kind) {
      const name = el('input', { required: true, maxlength: 64, autocomplete: 'off' });
      return el('form', { submit: (event) => {
        event.preventDefault();
        attempt(async () => {
          const answer = await api.post(route,
            kind ? { Name: name.value.trim(), Kind: kind } : { Name: name.value.trim() });
          await reload();
          document.getElementById('view').prepend(secretNotice(answer.Name, secret(answer)));
        });
      } }, el('h3', {}, title), el('p', { class: 'hint' }, hint), el('label', {}, 'Name', name),
        el('p', {}, el('button', { type: 'submit' }, button)));
    }
  },
};

function secretNotice(name, secret) {
  const copy = el('button', { class: 'small', type: 'button', click: async () => {
    await navigator.clipboard.writeText(secret);
    copy.textContent = 'Copied';
  } }, 'Copy');
  return el('div', { class: 'notice', role: 'status' },
    el('strong', {}, `${name}: copy it now, it is not shown again.`),
    el('pre', {}, el('code', { id: 'secret' }, secret)), navigator.clipboard ? copy : '');
}
