// Client of the admin API. Any program with a token can use the same API.

import { drive, exchange, send, useCsrf } from '../shared/http.js';

const BASE = '../api/admin/';

/**
 * Signs in with an admin token, or the token of a link.
 * @param {string} token
 */
export const signIn = (token) => post('session', { Token: token });

/** Continues the administrator's session, or throws HttpError 401 or 403. Works without the directory. */
export async function resume() {
  useCsrf((await get('session')).Csrf);
}

/** The session as the other pages have it. Needs the directory. */
export const ownSession = () => send('GET', drive('session'));

/** The name of the administrator's account, or null after a sign-in by link or token. */
export const ownAccount = async () => (await ownSession()).Account;

export const signOut = () => remove('session');

/** @param {string} path */
export const get = (path) => send('GET', BASE + path);
/**
 * @param {string} path
 * @param {object} [body]
 */
export const post = (path, body) => send('POST', BASE + path, body);
/**
 * @param {string} path
 * @param {object} [body]
 */
export const put = (path, body) => send('PUT', BASE + path, body);
/** @param {string} path */
export const remove = (path) => send('DELETE', BASE + path);

/**
 * Returns a page of servers, ordered by id, as {servers, next}. The filter is {limit, after, zone, state}. `next` is
 * the `after` of the next page, or null on the last page.
 */
export async function servers(filter) {
  const query = new URLSearchParams(Object.entries(filter).filter(([, value]) => value));
  const answer = await exchange('GET', drive(`servers?${query}`));
  const next = /[?&]after=([^&>]+)/.exec(answer.headers.get('Link'));
  return { servers: await answer.json(), next: next ? next[1] : null };
}

/**
 * Calls back with each new sample until the returned function is called.
 * @param {(sample: any) => unknown} onSample
 * @param {(isConnected: boolean) => unknown} onState
 */
export function samples(onSample, onState) {
  const source = new EventSource(`${BASE}events`);
  source.onmessage = (event) => onSample(JSON.parse(event.data));
  source.onopen = () => onState(true);
  source.onerror = () => onState(false);
  return () => source.close();
}
