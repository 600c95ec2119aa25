// Requests to the API. The session's cookie identifies the caller, and its CSRF token proves that the request comes
// from this page.

import { t } from './language.js';
import { explain } from './problems.js';

// A placeholder token: any token suppresses the Basic challenge, and with it the browser's password dialog.
const SIGNED_OUT = 'none';
const GATEWAY_ERRORS = [502, 504];
const TYPE_PREFIX = 'urn:apidrive:problem:';
const NO_DIRECTORY = 'directory-unavailable';
let csrf = SIGNED_OUT;
let prepare = null;

/** @typedef {'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'} Method */

/** An error response, with a message for the user. Status 0 means that there was no response. */
export class HttpError extends Error {
  /**
   * @param {number} status
   * @param {string} message
   * @param {string} [problem] the server's `Reason`, or else the name in its `type`, such as `file-locked`
   */
  constructor(status, message, problem) {
    super(message);
    this.status = status;
    this.problem = problem;
  }
}

/** The server cannot use its directory. `detail` tells an operator what happened and what to do. */
export class DriveUnavailable extends HttpError {
  /** @param {string} [detail] */
  constructor(detail) {
    super(503, t('The drive is unavailable at the moment.'), NO_DIRECTORY);
    this.detail = detail;
  }
}

/** An object lock forbids the change. The message says until when. */
export class ObjectLocked extends HttpError {}

/** The code of the second factor is missing or wrong. */
export class CodeNeeded extends HttpError {}

/** The request needs a recent sign-in. */
class SignInNeeded extends HttpError {}

/** How long a page waits before it asks an unavailable drive again, in ms. */
export const RETRY_PAUSE = 3_000;

/**
 * Sets the token of all later requests; null if there is no session. A worker gets it from its page.
 * @param {string | null} token
 */
export function useCsrf(token) {
  csrf = token ?? SIGNED_OUT;
}

export const csrfToken = () => csrf;

export const csrfHeader = () => ({ 'X-CSRF-Token': csrf });

/**
 * The address of a route below /api/drive/.
 * @param {string} route
 */
export const drive = (route) => new URL(`../api/drive/${route}`, import.meta.url).href;

/**
 * Percent-encodes each name of a path.
 * @param {string} path
 */
export const encodePath = (path) => path.split('/').map(encodeURIComponent).join('/');

/**
 * Sends `body` as JSON and returns the JSON of the answer, or null. Throws HttpError. If the request needs a recent
 * sign-in, asks the person for it, and sends the request again.
 * @param {Method} method
 * @param {string} url
 * @param {object} [body]
 */
export async function send(method, url, body) {
  const answer = await exchange(method, url, body).catch(async (failure) => {
    if (!(failure instanceof SignInNeeded)) {
      throw failure;
    }
    const { confirmSignIn } = await import('./confirm-sign-in.js'); // not above: workers use this module too
    await confirmSignIn();
    return exchange(method, url, body);
  });
  const text = await answer.text();
  const parsed = text ? JSON.parse(text) : null;
  await prepare?.(parsed);
  return parsed;
}

/**
 * Makes `send` wait for this function before it returns an answer.
 * @param {(answer: any) => Promise<void>} listener
 */
export function onAnswer(listener) {
  prepare = listener;
}

/**
 * Sends `body` as JSON and returns the successful answer, which never comes from a cache. Throws HttpError.
 * @param {Method} method
 * @param {string} url
 * @param {object} [body]
 */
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

export const unreachable = () => new HttpError(0, t('The server cannot be reached.'));

/**
 * The HttpError for an answer with this status and body.
 * @param {number} status
 * @param {string} body
 */
export function httpError(status, body) {
  const problem = parseProblem(body);
  if (!problem) {
    const isGateway = GATEWAY_ERRORS.includes(status);
    return new HttpError(status, isGateway ? unreachable().message : t('The server answered {status}.', { status }));
  }
  const type = problem.type.replace(TYPE_PREFIX, '');
  if (type === NO_DIRECTORY) {
    return new DriveUnavailable(problem.detail);
  }
  const kinds = { 'object-locked': ObjectLocked, 'sign-in-again': SignInNeeded, 'second-factor': CodeNeeded };
  return new (kinds[type] ?? HttpError)(status, explain({ ...problem, type }), problem.Reason ?? type);
}

/** Returns null for the answer of a proxy. */
function parseProblem(body) {
  try {
    const problem = JSON.parse(body);
    return problem.detail ? { type: 'about:blank', ...problem } : null; // /oauth2/ sends no type
  } catch {
    return null;
  }
}

/**
 * A handler for `catch` that replaces the message of a HttpError if `messages` has one for its `problem`, or
 * else for its status.
 * @param {Record<string | number, string | false>} messages
 * @returns {(failure: HttpError) => never}
 */
export const withMessages = (messages) => (failure) => {
  const message = messages[failure.problem] ?? messages[failure.status];
  throw message ? new HttpError(failure.status, message, failure.problem) : failure;
};
