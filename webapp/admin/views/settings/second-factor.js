// Which accounts must have a second factor.

import { form, option, submit } from '../../../shared/forms.js';
import { loadSession } from '../../../shared/session.js';
import * as api from '../../api.js';
import { el, intro } from '../../dom.js';

export const secondFactor = {
  title: 'Second factor',
  help: 'docs/administer/administrators.html#require-a-second-factor',
  async show(view, { notify, reload }) {
    const [{ RequiredFor }, accounts] = await Promise.all([api.get('second-factor'), api.get('accounts')]);
    const people = accounts.filter(({ IsGroup, IsDisabled }) => !IsGroup && !IsDisabled);
    const ready = (some) => `${some.filter((one) => one.HasSecondFactor).length} of ${some.length} have one here.`;
    const choice = (value, label, hint) =>
      option(label, { type: 'radio', name: 'required', value, checked: RequiredFor === value }, hint);
    const choices = form([
      el('fieldset', {}, el('legend', {}, 'Who must have a second factor?'),
        choice('nobody', 'Nobody', 'People can set one up under “Account and password”.'),
        choice('administrators', 'Administrators', ready(people.filter((one) => one.IsAdministrator))),
        choice('everybody', 'Everybody', ready(people))),
      el('p', { class: 'hint' }, 'People who lack a required factor, including you, can only set it up. App '
        + 'passwords, access keys and connected devices keep working. People who sign in by OpenID Connect get their '
        + 'second factor from the provider.'),
    ], [submit('Save')], async ({ required }) => {
      await api.put('second-factor', { RequiredFor: required });
      if ((await loadSession()).NeedsSecondFactor) {
        location.assign('../account/#back/admin/');
      } else {
        await reload();
        notify('The requirement is saved.');
      }
    });
    view.replaceChildren(intro('A code from a phone protects an account whose password is stolen.'),
      el('section', { class: 'card rules' }, choices));
  },
};
