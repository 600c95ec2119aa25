// The session of this browser: {Name, Account, DisplayName, IsAdministrator, PublicAccess, Registration, Language}.
// Name is null if signed out.

import { drive, withMessages, send, useCsrf } from './http.js';
import { chooseLanguage, chosenLanguage, language, t } from './language.js';
import { pause } from './poll.js';

const UNKNOWN = { Name: null, Account: null, PublicAccess: 'write' };
const TIMEOUT = 10_000; // ms after which a page works without knowing the session
const ADMIN_PAGE = new URL('../admin/', import.meta.url).href;
const FOLLOWED = 'apidrive-account-language'; // in localStorage: the choice that this browser took from an account

let hasSeenAccount = false;

export const LOCKED_OUT = t('Too many attempts. Wait a few minutes, then try again.');

/** Whether the server takes objects and resumable uploads from this browser. */
export const mayUpload = (session) => session.Name !== null || session.PublicAccess === 'write';

/**
 * The first time that a page finds an account, it takes the account's language. If the page must be loaded again for
 * that, the promise never settles. A later call does not reload, because the person may be in the middle of something.
 */
export async function loadSession() {
  const session = use(await send('GET', drive('session')));
  if (session.Account && !hasSeenAccount && !location.href.startsWith(ADMIN_PAGE)) {
    hasSeenAccount = true;
    if (followLanguage(session.Language)) {
      location.reload();
      await new Promise(() => {});
    }
  }
  return session;
}

/**
 * Shows the pages in this language from now on, and reloads this one. An account keeps it for all its browsers.
 * @param {string | null} code null to follow the browser's settings
 */
export async function useLanguage(code) {
  chooseLanguage(code); // first, so that the server sees the browser's own language if there is no choice
  localStorage?.removeItem(FOLLOWED);
  const session = await send('GET', drive('session')).then(use, () => UNKNOWN);
  if (session.Account) {
    await send('PUT', drive('account/language'), { Language: code });
  }
  location.reload();
}

/** Returns whether the page is now in the wrong language. A choice made while signed out stays if `code` is null. */
function followLanguage(code) {
  const before = chosenLanguage();
  if (code === null && before !== localStorage?.getItem(FOLLOWED)) {
    return false;
  }
  chooseLanguage(code);
  localStorage?.setItem(FOLLOWED, code ?? '');
  return chosenLanguage() !== before && code !== language;
}

/** Resolves with {State, Reason, Advice} if the server says that it has no usable directory, and else with null. */
export async function missingDirectory() {
  const health = await fetch(new URL('../health/ready', import.meta.url), { cache: 'no-store' })
    .then((answer) => answer.json()).catch(() => null);
  return health?.Directory && health.Directory.State !== 'up' ? health.Directory : null;
}

/** Posts to a route that answers with a new session, and returns that session. */
export async function startSession(route, body) {
  return use(await send('POST', drive(route), body));
}

/** Throws CodeNeeded if the account has a second factor, and `code` is missing or wrong. */
export function signIn(name, password, code, staysSignedIn) {
  const body = { Name: name.trim().toLowerCase(), Password: password, Code: code, StaysSignedIn: staysSignedIn };
  return startSession('session', body)
    .catch(withMessages({ 401: t('The name or the password is wrong. Try again.'), 429: !code && LOCKED_OUT }));
}

/** Asks for a recent sign-in, if there is none, before a step that goes on outside this page. */
export const requireRecentSignIn = () => send('GET', drive('account/recent-sign-in'));

export async function signOut() {
  const { Name, NeedsSecondFactor } = await loadSession();
  if (Name !== null || NeedsSecondFactor) {
    await send('DELETE', drive('session'));
  }
}

/** Loads the session and shows it in the link #account. Never fails: objects work without the directory. */
export async function showSession() {
  const late = pause(TIMEOUT).then(() => UNKNOWN);
  const session = await Promise.race([loadSession().catch(() => UNKNOWN), late]);
  const link = /** @type {HTMLAnchorElement} */ (document.getElementById('account'));
  link.textContent = session.Account ? t('My files') : t('Sign in');
  link.href = new URL(session.Account ? '../drive/' : '../account/', import.meta.url).href;
  link.hidden = false;
  return session;
}

function use(session) {
  useCsrf(session.Csrf);
  return session;
}
