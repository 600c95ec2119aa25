// Asks whether another application may use the account (OAuth 2.0). /oauth2/authorize/ sends the browser here.

import { el } from '../shared/dom.js';
import { form, submit } from '../shared/forms.js';
import { send } from '../shared/http.js';
import { rich, t } from '../shared/language.js';
import { pageCard } from '../shared/parts.js';
import { sentence } from '../shared/format.js';

const INVALID = t('This app cannot be connected');
const REPORT = t('Report this to the developer of the app.');
const SCOPES = {
  read: [t('See and download all your files, and those shared with you'), t('See your name and e-mail address')],
  write: [t('Add, change and delete files, as you can')],
  groups: [t('See your groups and their members')],
};

/** Builds the consent form. `query` is the query string of the application's request. */
export async function consentForm(session, query) {
  const url = `../oauth2/authorize/?${query}`;
  let request;
  try {
    request = await send('GET', url);
  } catch (failure) {
    if (failure.status !== 400) {
      throw failure;
    }
    return pageCard(INVALID, `${sentence(failure.message)} ${REPORT}`,
      el('a', { class: 'button', href: '#' }, t('Go to your account')));
  }
  const { protocol, host } = new URL(request.redirect_uri);
  const place = ['http:', 'https:'].includes(protocol) ? host : protocol.slice(0, -1);
  // Sends the displayed redirect URI explicitly, because the app can change its default while the page is open.
  const others = new URLSearchParams([...new URLSearchParams(query)].filter(([name]) => name !== 'redirect_uri'));
  const decision = `../oauth2/authorize/?redirect_uri=${encodeURIComponent(request.redirect_uri)}&${others}`;
  const answer = async (allow) => location.replace((await send('POST', decision, { allow })).location);
  if (request.error) {
    return pageCard(INVALID, `${t('Its request is not valid ({code}).', { code: request.error })} ${REPORT}`,
      form([], [submit(t('Go back to {place}', { place }), '')], () => answer(false)));
  }
  const allow = submit(t('Allow'));
  return pageCard(rich('Connect “{name}”?', { name: el('bdi', {}, request.application) }),
    t('This app asks for access to your account {name}. It will be able to:', {
      name: session.DisplayName || session.Account,
    }),
    form([
      el('ul', { class: 'scopes' },
        request.scopes.flatMap((scope) => SCOPES[scope]).map((text) => el('li', {}, text))),
      el('p', {}, rich('The app was registered by {owner} and runs at {place}. Allow it only if you trust both.', {
        owner: el('b', {}, request.owner),
        place: el('b', {}, place),
      })),
    ], [submit(t('Cancel'), ''), allow], (_, pressed) => answer(pressed === allow)),
    el('p', { class: 'note' }, t('You can revoke its access at any time, under “Apps and keys” in your account.')));
}
