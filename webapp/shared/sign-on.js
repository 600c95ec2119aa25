// Single sign-on: the way to the OpenID Connect provider and back. The provider returns to the account page. The page
// that asked waits in this tab's storage, because its fragment can contain plain names from an encrypted space.

import { form, submit } from './forms.js';
import { drive, send } from './http.js';

const TRIP = 'apidrive-sign-on';
const TRIAL = 'apidrive-sign-on-trial';
const CONFIRMATION = 'apidrive-sign-on-confirmation';

/** The redirect URI for the address at which this browser has opened the drive. */
export const REDIRECT_URI = new URL('../account/', import.meta.url).href;

/** Resolves with {Oidc, Ldap, IsOnlyWayIn, OwnProvider}; the first two are the names of the providers, or null. */
export const loadSignOn = () => send('GET', drive('sign-on'));

/** Goes to the provider, and later back to `place`. A trial signs nobody in. */
export async function goToProvider(place = location.href, isTrial = false) {
  const { Url } = await send('POST', drive('sign-on'), { RedirectUri: REDIRECT_URI });
  sessionStorage.setItem(TRIP, JSON.stringify({ place, isTrial }));
  location.assign(Url);
}

/** A form that is only a button. It shows why the provider cannot be reached. */
export const signOnForm = (label, place) => form([], [submit(label)], () => goToProvider(place));

/** Whether the provider has just sent the browser to this page. */
export const isBackFromProvider = () => new URLSearchParams(location.search).has('state');

/**
 * Sends the provider's answer to the server, and removes it from the address and the history. Resolves with {place,
 * failure}: the page that asked, and why the browser is not signed in.
 * @returns {Promise<{place: string, failure?: Error}>}
 */
export async function finishSignOn() {
  const answer = takeAnswer();
  const { place = REDIRECT_URI, isTrial = false } = JSON.parse(sessionStorage.getItem(TRIP)) ?? {};
  sessionStorage.removeItem(TRIP);
  if (!isTrial) {
    return send('POST', drive('sign-on/complete'), answer).then(() => ({ place }), (failure) => ({ place, failure }));
  }
  const { Steps } = await send('POST', '../api/admin/oidc/trial', answer)
    .catch(({ message }) => ({ Steps: [{ Name: 'Sign-in', Outcome: 'failed', Detail: message }] }));
  sessionStorage.setItem(TRIAL, JSON.stringify(Steps));
  return { place };
}

/**
 * Prepares a new sign-in for this session. Resolves with {url, stop}: open `url` in another tab, so that this one
 * keeps its forms. Each answer of the provider calls `done` or `fail`, until `stop` is called.
 */
export async function prepareConfirmation(done, fail) {
  const { Url } = await send('POST', drive('sign-on'), { RedirectUri: REDIRECT_URI });
  localStorage.setItem(CONFIRMATION, new URL(Url).searchParams.get('state'));
  const channel = new BroadcastChannel(CONFIRMATION);
  channel.onmessage = ({ data }) => send('POST', drive('sign-on/complete?confirm=true'), data).then(done, fail);
  return { url: Url, stop: () => channel.close() };
}

/** If another tab waits for the provider's answer, sends it there, tries to close this tab, and returns true. */
export function forwardConfirmation() {
  if (new URLSearchParams(location.search).get('state') !== localStorage.getItem(CONFIRMATION)) {
    return false;
  }
  new BroadcastChannel(CONFIRMATION).postMessage(takeAnswer());
  window.close();
  return true;
}

function takeAnswer() {
  const query = new URLSearchParams(location.search);
  history.replaceState(null, '', location.pathname);
  return {
    State: query.get('state'),
    Code: query.get('code'),
    Issuer: query.get('iss'),
    Error: query.get('error'),
    ErrorDescription: query.get('error_description'),
  };
}

/** Returns the steps of a trial once; null if none has just ended. */
export function takeTrial() {
  const steps = JSON.parse(sessionStorage.getItem(TRIAL));
  sessionStorage.removeItem(TRIAL);
  return steps;
}
