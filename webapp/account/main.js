// The account page. The URL fragment names a view. Without one, a signed-in user goes on to the Files page.

import { el } from '../shared/dom.js';
import { DriveUnavailable } from '../shared/http.js';
import { faceTile, icon } from '../shared/icons.js';
import { router, errorCard } from '../shared/parts.js';
import { loadSession, missingDirectory, signOut } from '../shared/session.js';
import { finishSignOn, forwardConfirmation, isBackFromProvider } from '../shared/sign-on.js';
import { consentForm } from './consent.js';
import { deviceConsent } from './device-consent.js';
import { forgottenPasswordForm } from './email.js';
import { restorePlace } from './provider-trip.js';
import { requiredFactor } from './second-factor.js';
import { passwordLinkForm, providerFailure, registrationForm, signInForm } from './sign-in.js';
import { signOnFailure, signOnForwarded } from './sign-on.js';
import { apps } from './views/apps.js';
import { devices } from './views/devices.js';
import { groups } from './views/groups.js';
import { notifications } from './views/notifications.js';
import { review } from './views/review.js';
import { security } from './views/security.js';
import { storage } from './views/storage.js';
import { webhooks } from './views/webhooks.js';

/**
 * @typedef {object} View
 * @property {string} title
 * @property {import('../shared/icons.js').IconName} icon
 * @property {(context: {session: any, reload: () => Promise<void>, place?: string}) =>
 *   Promise<import('../shared/dom.js').Content>} build
 */

const VIEWS = new Map(Object.entries({ storage, groups, devices, apps, webhooks, notifications, security, review }));
// The only allowed redirect targets after a sign-in.
const BACK = /^#back\/(view\/[0-9a-f-]*|drive\/.*|admin\/|index\.php\/f\/\d+)?$/i;
const byId = (id) => document.getElementById(id);

const show = router(async () => {
  const session = await loadSession();
  if (isBackFromProvider() && forwardConfirmation()) {
    return signOnForwarded();
  }
  if (isBackFromProvider()) {
    return finishSignOn().then(({ place, failure }) => (failure ? signOnFailure(failure, place) : goTo(place)));
  }
  const [wanted, ...rest] = location.hash.slice(1).split('/');
  const isPasswordLink = wanted.startsWith('apidrive_');
  const isSignedIn = session.Account !== null && !isPasswordLink;
  if (!isSignedIn && await missingDirectory()) {
    throw new DriveUnavailable(); // a form could not work
  }
  byId('side').hidden = !isSignedIn || ['authorize', 'connect', 'program', 'provider-failed'].includes(wanted);
  byId('sign-out').hidden = !isSignedIn && !session.NeedsSecondFactor;
  if (isPasswordLink) {
    return passwordLinkForm(wanted, startOver);
  }
  if (wanted === 'provider-failed') {
    return providerFailure(rest[0], isSignedIn);
  }
  if (session.NeedsSecondFactor) {
    return requiredFactor(show);
  }
  if (!isSignedIn && wanted === 'forgot' && session.SendsMail) {
    return forgottenPasswordForm();
  }
  if (!isSignedIn) {
    return wanted === 'register' && session.Registration
      ? registrationForm(() => startOver())
      : signInForm(session, show, ['connect', 'program'].includes(wanted));
  }
  if (wanted === 'connect' || wanted === 'program') {
    return deviceConsent(session, wanted, rest.join('/'));
  }
  if (wanted === 'authorize') {
    return consentForm(session, rest.join('/'));
  }
  if (!VIEWS.has(wanted)) {
    return proceed();
  }
  showSide(session, wanted);
  return VIEWS.get(wanted).build({ session, reload: show, place: rest[0] });
});

function showSide(session, current) {
  const name = session.DisplayName || session.Account;
  if (!byId('tabs').hasChildNodes()) {
    byId('tabs')
      .append(el('a', { href: '../drive/' }, icon('left'), 'Back to files'),
        ...Array.from(VIEWS, ([key, view]) => el('a', { href: `#${key}` }, icon(view.icon), view.title)),
        el('a', { href: '../admin/', id: 'administration' }, icon('server'), 'Administration'));
  }
  byId('who').replaceChildren(faceTile(name),
    el('div', {}, el('b', {}, name), name !== session.Account && el('small', {}, session.Account)));
  byId('administration').hidden = !session.IsAdministrator;
  for (const link of byId('tabs').querySelectorAll('a')) {
    link.ariaCurrent = link.hash === `#${current}` ? 'page' : null;
  }
  // on a phone the tabs are one scrolling row
  byId('tabs').querySelector('[aria-current]').scrollIntoView({ block: 'nearest', inline: 'center' });
}

/** Goes on to `fragment` or the files, and removes a used token from the address and the history. */
function startOver(fragment = '') {
  history.replaceState(null, '', location.pathname + fragment);
  return show();
}

/** Goes to the page that asked for the sign-in, or to the files. */
function proceed() {
  const back = BACK.exec(location.hash);
  return goTo(back ? `../${back[1]?.replace(/^(view|drive)\//i, '$&#') ?? ''}` : '../drive/');
}

/** Never resolves: there is nothing to show here. */
function goTo(place) {
  location.replace(place);
  return new Promise(() => {});
}

async function leave() {
  try {
    await signOut();
    location.replace('./');
  } catch (failure) {
    byId('main').replaceChildren(errorCard(failure, leave, 'You are still signed in'));
  }
}

byId('sign-out').addEventListener('click', leave);
restorePlace();
show();
