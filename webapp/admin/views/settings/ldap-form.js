// The form for an LDAP server, with its test.

import { VERBATIM, button, field, form, select, submit } from '../../../shared/forms.js';
import * as api from '../../api.js';
import { el } from '../../dom.js';
import { groupFields, groupRules, stepList } from './provider-form.js';

/** The kinds of server, with an example for each required field. */
export const DIALECTS = {
  openldap: {
    title: 'OpenLDAP or similar',
    examples: { Url: 'ldaps://ldap.example.org', BindDn: 'cn=reader,dc=example,dc=org', Base: 'dc=example,dc=org' },
  },
  'active-directory': {
    title: 'Active Directory',
    examples: {
      Url: 'ldaps://dc1.corp.example.org',
      BindDn: 'reader@corp.example.org',
      Base: 'DC=corp,DC=example,DC=org',
    },
  },
};
const FILTERS = ['PeopleFilter', 'NameAttribute', 'GroupBase', 'GroupFilter'];
const MEMBERS = ['Dialect', 'Url', 'CaCertificate', 'BindDn', 'BindPassword', 'Base', ...FILTERS];

/** `stored` is null if LDAP is not set up. `compare` runs the job after the settings are saved. */
export function ldapForm(stored, defaults, { notify, reload }, compare) {
  const settings = stored ?? { Dialect: 'openldap' };
  const text = (label, name, attributes, hint) =>
    field(label, { name, value: settings[name], ...VERBATIM, ...attributes }, hint);
  const fold = (title, open, ...fields) =>
    el('details', { open }, el('summary', {}, title), el('div', { class: 'stack' }, fields));
  const kind = select('Kind of server', 'Dialect', Object.entries(DIALECTS).map(([name, { title }]) => [name, title]));
  const result = el('div', { role: 'status' });
  const test = submit('Test', '');
  const element = form([
    kind,
    text('Address', 'Url', { required: true }, 'With ldap://, the connection is encrypted by StartTLS.'),
    text('Bind DN', 'BindDn', { required: true }, 'An account that can read people and groups.'),
    text('Its password', 'BindPassword', {
      type: 'password',
      required: !stored,
      autocomplete: 'new-password',
      placeholder: stored && 'Unchanged',
    }),
    text('Base', 'Base', { required: true }, 'People and groups are searched below this entry.'),
    fold('Certificate of your own CA', Boolean(settings.CaCertificate),
      el('label', { class: 'labelled' }, 'CA certificate',
        el('textarea', { name: 'CaCertificate', rows: 4, placeholder: '-----BEGIN CERTIFICATE-----', ...VERBATIM },
          settings.CaCertificate ?? ''),
        el('small', {}, 'In PEM format. Not needed if a public CA has signed the server’s certificate.'))),
    ...groupFields(settings),
    fold('Filters and attributes', FILTERS.some((name) => settings[name]),
      text('Filter for people', 'PeopleFilter', {}, 'A person who no longer matches it is disabled.'),
      text('Attribute with the user name', 'NameAttribute'),
      text('Base for groups', 'GroupBase', { placeholder: 'The same base' }),
      text('Filter for groups', 'GroupFilter')),
    fold('Test a person', false, text('User name or e-mail address', 'TestName'),
      text('Password (optional)', 'TestPassword', { type: 'password', autocomplete: 'new-password' },
        'Only “Test” uses these. Nobody is signed in.')),
    result,
  ], [test, submit('Save'), stored && button('Cancel', reload)], async (values, pressed) => {
    const body = { ...Object.fromEntries(MEMBERS.map((name) => [name, values[name]])), ...groupRules(values) };
    if (pressed === test) {
      result.replaceChildren('Testing…');
      const { Steps } = await api.post('ldap/test', {
        ...body,
        TestName: values.TestName.trim(),
        TestPassword: values.TestPassword,
      }).finally(() => result.replaceChildren());
      result.append(stepList(Steps));
      return;
    }
    result.replaceChildren();
    await api.put('ldap', body);
    await compare().catch(() => false); // another server may have the job, and runs it within minutes
    await reload();
    notify('People can now sign in with their LDAP password.');
  });
  const showExamples = () => {
    const examples = { ...DIALECTS[kind.control.value].examples, ...defaults[kind.control.value] };
    Object.entries(examples).forEach(([name, example]) => element.elements[name].setAttribute('placeholder', example));
  };
  kind.control.value = settings.Dialect;
  kind.control.addEventListener('change', showExamples);
  showExamples();
  return element;
}
