// Requests to the API. The session's cookie identifies the caller, and its CSRF token proves that the request comes
// from this page.

// A placeholder token: any token suppresses the Basic challenge, and with it the browser's password dialog.
const SIGNED_OUT = 'none';
const GATEWAY_ERRORS = [502, 504];
let csrf = SIGNED_OUT;

/** An error response, with a message for the user. Status 0 means that there was no response. */
export class HttpError extends Error {
  constructor(status, detail) {
    super(detail);
    this.status = status;
  }
}

/** Sets the token of all later requests; null if there is no session. A worker gets it from its page. */
export function useCsrf(token) {
  csrf = token ?? SIGNED_OUT;
}

export const csrfToken = () => csrf;

export const csrfHeader = () => ({ 'X-CSRF-Token': csrf });

/** The address of a route below /api/drive/. */
export const drive = (route) => new URL(`../api/drive/${route}`, import.meta.url).href;

/** Percent-encodes each name of a path. */
export const encodePath = (path) => path.split('/').map(encodeURIComponent).join('/');

/** Sends `body` as JSON and returns the JSON of the answer, or null. Throws HttpError. */
export async function send(method, url, body) {
  const text = await (await exchange(method, url, body)).text();
  return text ? JSON.parse(text) : null;
}

/** Sends `body` as JSON and returns the successful answer, which never comes from a cache. Throws HttpError. */
export async function exchange(method, url, body) {
  const headers = { Accept: 'application/json', ...csrfHeader(), ...(body && { 'Content-Type': 'application/json' }) };
  let answer;
  try {
    answer = await fetch(url, { method, headers, cache: 'no-store', body: JSON.stringify(body) });
  } catch {
    throw unreachable();
  }
  if (!answer.ok) {
    throw httpError(answer.status, await answer.text());
  }
  return answer;
}

export const unreachable = () => new HttpError(0, 'The server cannot be reached.');

/** The HttpError for an answer with this status and body. */
export function httpError(status, body) {
  const plain = GATEWAY_ERRORS.includes(status) ? unreachable().message : `The server answered ${status}.`;
  try {
    return new HttpError(status, JSON.parse(body).detail ?? plain);
  } catch {
    return new HttpError(status, plain); // a proxy answered
  }
}

/** A handler for `catch` that replaces the message of a HttpError if `messages` has one for its status. */
export const withMessages = (messages) => (failure) => {
  throw messages[failure.status] ? new HttpError(failure.status, messages[failure.status]) : failure;
};
