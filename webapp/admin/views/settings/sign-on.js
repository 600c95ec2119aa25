// Single sign-on: OpenID Connect, and the people, groups and rules of both kinds of provider.

import { field, form, option, submit } from '../../../shared/forms.js';
import { helpLink } from '../../../shared/help.js';
import * as api from '../../api.js';
import { card, el, intro } from '../../dom.js';
import { groupsCard } from './sign-on/groups.js';
import { oidcCard } from './sign-on/oidc.js';
import { linkedCard, waitingCard } from './sign-on/people.js';

export const signOn = {
  title: 'Single sign-on',
  help: 'docs/administer/single-sign-on.html',
  async show(view, tools) {
    const state = await api.get('providers');
    const hasOidc = state.Providers.some(({ Kind }) => Kind === 'oidc');
    const [settings, ...providers] = await Promise.all([
      hasOidc ? api.get('oidc') : null,
      ...state.Providers.map(load),
    ]);
    view.replaceChildren(
      el('div', { class: 'sign-on' },
        intro('People sign in with their account of the company. Their groups follow it.',
          helpLink('docs/administer/single-sign-on.html', 'Steps for Keycloak and Entra ID')),
        providers.filter(({ IsOff }) => IsOff).map(offNotice),
        providers.map((provider) => waitingCard(provider, tools)), oidcCard(settings, tools),
        providers.flatMap((provider) => [groupsCard(provider, tools), linkedCard(provider, tools)]),
        providers.length > 0 && rulesCard(state, hasOidc, tools)),
    );
  },
};

async function load(provider) {
  const [people, groups] = await Promise.all(
    ['people', 'groups'].map((list) => api.get(`providers/${provider.Kind}/${list}`)),
  );
  return { ...provider, people, groups };
}

const offNotice = ({ Name }) =>
  el('p', { class: 'notice bad' }, `Signing in with ${Name} is turned off. Check its `
    + 'settings, groups and linked accounts. Then save its settings to turn it on.');

function rulesCard({ IsOnlyWayIn, PauseDays }, hasOidc, { notify, reload }) {
  return card('Rules',
    form([
      option('Single sign-on is the only way in', { type: 'checkbox', name: 'only', checked: IsOnlyWayIn },
        'Passwords of this drive stop working, and their sessions end. App passwords and keys go on. If the provider '
          + 'fails, run “apidrive admin-link” on a server, and turn this off.'),
      hasOidc
      && field('Pause credentials after this many days without a sign-in', {
        name: 'days',
        type: 'number',
        min: 1,
        max: 3650,
        value: PauseDays,
        placeholder: 'Never',
      },
        'OpenID Connect does not tell the drive who has left. Without this, their devices, app passwords and keys '
          + 'work until you disable them. A sign-in resumes them; days on which the provider is down do not count.'),
    ], [submit('Save rules', '')], async (values) => {
      await api.put('providers', {
        IsOnlyWayIn: 'only' in values === IsOnlyWayIn ? undefined : !IsOnlyWayIn,
        PauseDays: hasOidc ? Number(values.days) || null : undefined,
      });
      await reload();
      notify('The rules are saved.');
    }));
}
