// The account page. The URL fragment names a view. Without one, a signed-in user goes on to the Files page.

import { markPlace, placeLink, showPerson, signOutAndLeave } from '../shared/frame.js';
import { DriveUnavailable } from '../shared/http.js';
import { t } from '../shared/language.js';
import { router } from '../shared/parts.js';
import { loadSession, missingDirectory } from '../shared/session.js';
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
import { security } from './views/security.js';
import { securityCheck } from './views/security-check.js';
import { storage } from './views/storage.js';
import { webhooks } from './views/webhooks.js';

/**
 * @typedef {object} View
 * @property {string} title
 * @property {import('../shared/icons.js').IconName} icon
 * @property {(context: {session: any, reload: () => Promise<void>, place?: string}) =>
 *   Promise<import('../shared/dom.js').Content>} build
 */

const VIEWS = new Map(
  Object.entries({
    storage,
    groups,
    devices,
    notifications,
    security,
    'security-check': securityCheck,
    apps,
    webhooks,
  }),
);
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
  byId('side').hidden = !isSignedIn || !VIEWS.has(wanted);
  byId('sign-out').hidden = isSignedIn || !session.NeedsSecondFactor;
  showPerson(isSignedIn ? session : null);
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
  markPlace(`#${wanted}`);
  return VIEWS.get(wanted).build({ session, reload: show, place: rest[0] });
});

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

byId('places').append(placeLink('../drive/', 'left', t('Back to files')),
  ...Array.from(VIEWS, ([key, view]) => placeLink(`#${key}`, view.icon, view.title)));
byId('sign-out').addEventListener('click', signOutAndLeave);
restorePlace();
show();
