// The settings of OpenID Connect, their test, and a trial sign-in.

import { VERBATIM, button, confirmAction, copyField, field, form, submit } from '../../../../shared/forms.js';
import { REDIRECT_URI, goToProvider, takeTrial } from '../../../../shared/sign-on.js';
import * as api from '../../../api.js';
import { card, el, facts } from '../../../dom.js';
import { groupFields, groupRules, stepList } from '../provider-form.js';

const NEW = { RedirectUris: [REDIRECT_URI], Scopes: 'openid profile email', GroupsClaim: 'groups' };

/** `settings` is null if OpenID Connect is not set up. */
export function oidcCard(settings, tools) {
  const body = el('div');
  body.append(settings
    ? summary(settings, () => body.replaceChildren(editor(settings, tools)), tools)
    : editor(NEW, tools));
  return card('OpenID Connect', body);
}

function summary({ Name, Issuer, ClientId, AdministratorGroup, RequiredGroup }, edit, { attempt, notify, reload }) {
  const trial = takeTrial();
  const remove = () =>
    confirmAction(`Remove ${Name}?`, 'Nobody can sign in through it any more, and all its links '
      + 'are deleted. Accounts, groups and files stay, and so do app passwords and keys.', 'Remove', async () => {
      await api.remove('providers/oidc');
      await reload();
      notify(`${Name} is removed.`);
    });
  return el('div', { class: 'stack' },
    facts([
      ['Name', Name],
      ['Issuer', Issuer],
      ['Client ID', ClientId],
      ['Administrators', AdministratorGroup],
      ['May sign in', RequiredGroup ?? 'Every person whom the provider knows'],
    ]), trial && el('div', { class: 'stack' }, el('h3', {}, 'Your trial sign-in'), stepList(trial)),
    el('div', { class: 'buttons' },
      button('Try a sign-in', () => attempt(() => goToProvider(location.href, true)), 'primary'),
      button('Change or test', edit), button('Remove', remove, '', Name)));
}

function editor(settings, { notify, reload }) {
  const text = (label, name, attributes, hint) =>
    field(label, { name, value: settings[name], required: true, ...VERBATIM, ...attributes }, hint);
  const result = el('div', { role: 'status' });
  const test = submit('Test', '');
  return form([
    el('p', {}, 'At your provider, create a client with this redirect URI. Then enter what the provider shows.'),
    copyField('Redirect URI', settings.RedirectUris[0]),
    text('Name', 'Name', { maxlength: 64, placeholder: 'Example Inc.' }, 'The button says “Sign in with” and this.'),
    text('Issuer', 'Issuer', { type: 'url', placeholder: 'https://id.example.org/realms/company' }),
    text('Client ID', 'ClientId'),
    text('Client secret', 'ClientSecret', {
      type: 'password',
      required: false,
      autocomplete: 'new-password',
      placeholder: settings.HasClientSecret && 'Unchanged',
    }),
    ...groupFields(settings),
    el('details', {}, el('summary', {}, 'Advanced'),
      el('div', { class: 'stack' },
        text('Scopes', 'Scopes', {}, 'Some providers send groups only for the scope “groups”.'),
        text('Claim with the groups', 'GroupsClaim', {}, 'For example groups, roles or realm_access.roles.'),
        text('Redirect URIs', 'uris', { value: settings.RedirectUris.join(' ') },
          'One for each address at which people open the drive, separated by spaces.'))),
    result,
  ], [test, submit('Save'), settings !== NEW && button('Cancel', reload)], async (values, pressed) => {
    const { Name, Issuer, ClientId, ClientSecret, Scopes, GroupsClaim } = values;
    const body = {
      Name,
      Issuer,
      ClientId,
      ClientSecret: ClientSecret || undefined,
      Scopes,
      GroupsClaim,
      RedirectUris: values.uris.trim().split(/\s+/),
      ...groupRules(values),
    };
    result.replaceChildren();
    if (pressed === test) {
      result.append(stepList((await api.post('oidc/test', body)).Steps));
      return;
    }
    await api.put('oidc', body);
    await reload();
    notify('People can sign in now. Try a sign-in to see which groups the provider sends.');
  });
}
