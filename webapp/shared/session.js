// The session of this browser: {Name, Account, DisplayName, IsAdministrator, PublicAccess, Registration}. Name is null
// if signed out.

import { drive, withMessages, send, useCsrf } from './http.js';
import { t } from './language.js';

const UNKNOWN = { Name: null, Account: null, PublicAccess: 'write' };
const TIMEOUT = 10_000; // ms after which a page works without knowing the session

export const LOCKED_OUT = t('Too many attempts. Wait a few minutes, then try again.');

/** Whether the server takes objects and resumable uploads from this browser. */
export const mayUpload = (session) => session.Name !== null || session.PublicAccess === 'write';

export async function loadSession() {
  return use(await send('GET', drive('session')));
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
  const late = new Promise((resolve) => {
    setTimeout(resolve, TIMEOUT, UNKNOWN);
  });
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
