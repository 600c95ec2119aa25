// Sends requests to a batch route of this node until each has a result. Honours Retry-After, backs off while the
// network is down, and retries only the requests that have no result yet.

import { readDocuments } from './bson.js';
import { sentence } from '../shared/format.js';
import { csrfHeader, httpError } from '../shared/http.js';
import { t } from '../shared/language.js';
import { Failure, SignedOut } from '../shared/transfer/failure.js';
import { noAnswer } from '../shared/transfer/tus.js';

const UNAUTHORIZED = 401;
const TOO_LARGE = 413;
const TOO_MANY_REQUESTS = 429;
const UNAVAILABLE = 503;
const GATEWAY_FAILURES = [502, 504];
const TIMEOUT_MS = 120_000; // ms for one batch, enough for a slow connection
const MIN_BACKOFF_MS = 500; // ms after the first failure, then doubled
const MAX_BACKOFF_MS = 30_000;
const UNREADABLE = t('The response cannot be read. Is another program running at the address of the server?');

/** The sentence for a result that is a problem document. */
export const messageOf = (problem) => sentence(httpError(problem.status, JSON.stringify(problem)).message);

/** Adapts the batch size: larger while the node is fast, smaller on a slow connection, to avoid timeouts. */
export class BatchSizer {
  static #QUICK = 500; // ms
  static #SLOW = 2_000;
  #max = 32; // 2 MiB of full chunks
  size = 4;

  record(requests, milliseconds) {
    if (milliseconds > BatchSizer.#SLOW) {
      this.size = Math.max(1, Math.min(this.size, requests) >> 1);
    } else if (milliseconds < BatchSizer.#QUICK && requests >= this.size) {
      this.size = Math.min(this.#max, this.size * 2);
    }
  }

  /** Lowers the maximum after a proxy refused a batch of this size. */
  lowerMax(requests) {
    this.#max = Math.max(1, requests >> 1);
    this.size = Math.min(this.size, this.#max);
  }
}

/** A batch route. Calls `onWait` with {reason, seconds} before a wait, and with null after it. */
export class Route {
  constructor(path, gate, sizer, onWait) {
    this.url = new URL(`../api/drive/batch/${path}`, import.meta.url);
    this.gate = gate;
    this.sizer = sizer;
    this.onWait = onWait;
  }

  /** Sends requests, each a list of byte arrays, and returns their results in order. Retries transient errors. */
  async post(requests) {
    const results = new Array(requests.length);
    let pending = requests.map((_, i) => i);
    for (let failures = 0; pending.length > 0;) {
      await this.gate.pass();
      const answer = await this.#attempt(pending.map((i) => requests[i]));
      if (answer.isTooLarge && pending.length > 1) {
        this.sizer.lowerMax(pending.length);
        const half = pending.length >> 1;
        const halves = [pending.slice(0, half), pending.slice(half)];
        for (const part of halves) {
          (await this.post(part.map((i) => requests[i]))).forEach((result, i) => {
            results[part[i]] = result;
          });
        }
        return results;
      }
      if (answer.isTooLarge) {
        throw new Failure(
          t('A proxy in front of the server refuses requests of 64 KiB. Ask its administrator to allow 4 MiB.'),
        );
      }
      let wait = answer.wait;
      let reason = answer.reason;
      const left = [];
      answer.documents?.forEach((document, i) => {
        if (document.status === TOO_MANY_REQUESTS || document.status === UNAVAILABLE) {
          left.push(pending[i]);
          wait = Math.max(wait ?? 0, document.retryafter ?? 1);
          reason = messageOf(document);
        } else {
          results[pending[i]] = document;
        }
      });
      pending = answer.documents ? left : pending;
      if (pending.length > 0) {
        failures = answer.documents && left.length < answer.documents.length ? 1 : failures + 1;
        await this.#backOff(wait, reason, failures);
      }
    }
    return results;
  }

  async #attempt(requests) {
    const startedAt = performance.now();
    let response;
    let body;
    try {
      response = await fetch(this.url, {
        method: 'POST',
        headers: { 'Content-Type': 'application/bson', ...csrfHeader() },
        body: concat(requests.flat()),
        signal: AbortSignal.any([this.gate.signal, AbortSignal.timeout(TIMEOUT_MS)]),
      });
      body = new Uint8Array(await response.arrayBuffer());
    } catch (cause) {
      this.gate.signal.throwIfAborted();
      return { reason: noAnswer(), cause };
    }
    if (response.status === TOO_LARGE) {
      return { isTooLarge: true };
    }
    if (
      response.status === TOO_MANY_REQUESTS || response.status === UNAVAILABLE
      || GATEWAY_FAILURES.includes(response.status)
    ) {
      const retryAfter = Number.parseInt(response.headers.get('Retry-After') ?? '', 10);
      return { wait: Number.isNaN(retryAfter) ? undefined : retryAfter, reason: detailOf(response, body) };
    }
    if (response.status === UNAUTHORIZED) {
      throw new SignedOut();
    }
    if (!response.ok) {
      throw new Failure(detailOf(response, body));
    }
    const documents = parseResponse(body, requests.length);
    this.sizer.record(requests.length, performance.now() - startedAt);
    return { documents };
  }

  /** Waits for Retry-After if there is one. Otherwise backs off exponentially with jitter, or until back online. */
  async #backOff(retryAfter, reason, failures) {
    const max = Math.min(MAX_BACKOFF_MS, MIN_BACKOFF_MS * 2 ** Math.min(failures - 1, 10));
    const milliseconds = retryAfter === undefined
      ? max / 2 + Math.random() * max / 2
      : Math.max(1, retryAfter) * 1_000;
    this.onWait({ reason, seconds: milliseconds / 1_000 });
    const online = retryAfter === undefined && new Promise((resolve) => {
      self.addEventListener('online', resolve, { once: true });
    });
    await this.gate.wait(milliseconds, online || undefined);
    this.onWait(null);
  }
}

function concat(parts) {
  const whole = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

function parseResponse(body, expected) {
  let documents;
  try {
    documents = readDocuments(body);
  } catch (cause) {
    throw new Failure(UNREADABLE, { cause });
  }
  if (documents.length !== expected) {
    throw new Failure(UNREADABLE);
  }
  return documents;
}

function detailOf(response, body) {
  try {
    const type = response.headers.get('Content-Type') ?? '';
    const problem = type.includes('bson') ? readDocuments(body)[0] : JSON.parse(new TextDecoder().decode(body));
    return messageOf({ ...problem, status: response.status });
  } catch {
    return messageOf({ status: response.status });
  }
}
