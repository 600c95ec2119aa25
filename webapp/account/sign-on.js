// The parts of the account page for people who sign in through their company's provider.

import { el } from '../shared/dom.js';
import { sentence } from '../shared/format.js';
import { t } from '../shared/language.js';
import { pageCard, section, sectionHead } from '../shared/parts.js';
import { signOnForm } from '../shared/sign-on.js';

/** Stays in the tab of a confirmation if the browser does not let it close itself. */
export const signOnForwarded = () => pageCard(t('You can close this tab'), t('Go on in the tab where you began.'));

/** Says why the provider's answer has signed nobody in. `place` is the page that asked. */
export const signOnFailure = ({ message }, place) =>
  pageCard(t('You are not signed in'), sentence(message), signOnForm(t('Try again'), place),
    el('p', { class: 'note' }, el('a', { href: '#' }, t('Back to the sign-in page'))));

/** The part of the view "Account and password" that stands in place of the password. */
export function providerSection({ Oidc, Ldap, OwnProvider }) {
  const name = OwnProvider === 'oidc' ? Oidc : Ldap;
  const text = name
    ? t('You sign in with {name}. Change your password there.', { name })
    : t('You sign in through your company. Change your password there.');
  return section(sectionHead(t('Password'), text));
}
