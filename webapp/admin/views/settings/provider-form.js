// The parts that the forms of OpenID Connect and LDAP share.

import { sentence } from '../../../shared/format.js';
import { VERBATIM, field, option } from '../../../shared/forms.js';
import { el } from '../../dom.js';

const OUTCOMES = { passed: ['', 'OK'], warning: ['warm', 'Check'], failed: ['bad', 'Failed'] };

/** The fields that say what the provider's groups mean. groupRules turns their values into members of a request. */
export const groupFields = ({ RequiredGroup, AdministratorGroup, CreatesGroups = true, GroupPrefix }) => [
  field('Group of the administrators (optional)', { name: 'administrators', value: AdministratorGroup, ...VERBATIM },
    'Its members can read all files, and change all settings. Write it exactly as the provider does.'),
  field('Only this group may sign in (optional)', { name: 'required', value: RequiredGroup, ...VERBATIM },
    'Without one, every person whom the provider knows gets an account.'),
  option('Create a group with a folder for each group of the provider', {
    type: 'checkbox',
    name: 'creates',
    checked: CreatesGroups,
  }, 'It appears when its first member signs in.'),
  field('Only for groups that begin with (optional)', { name: 'prefix', value: GroupPrefix, ...VERBATIM }),
];

export const groupRules = (values) => ({
  AdministratorGroup: values.administrators,
  RequiredGroup: values.required,
  CreatesGroups: 'creates' in values,
  GroupPrefix: values.prefix,
});

/** The steps of a test. */
export const stepList = (steps) =>
  el('ul', { class: 'steps' },
    steps.map(({ Name, Outcome, Detail }) =>
      el('li', {}, el('span', { class: `pill ${OUTCOMES[Outcome][0]}` }, OUTCOMES[Outcome][1]),
        el('div', {}, el('b', {}, Name), el('p', {}, sentence(Detail))))
    ));
