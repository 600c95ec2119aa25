// The replicas of each chunk of a file, for its manifest: in a network the servers from the store results (as on the
// command line), otherwise this node. Many chunks have the same replicas, so each stores only the index of a list.

import { csrfHeader } from '../shared/http.js';

const EXPECTED_URLS = 3; // clients of the original API Drive expect this many for each chunk
const OFFLINE_STATES = ['dead', 'left'];
const MAX_SERVERS = 1_000; // in a larger network the list may lack this node; the manifest then names it too

export class Replicas {
  #lists;
  #indexes;
  #known = new Map();
  #online = [];
  #isListed = false;

  /** `base` is this node's address, without a slash at its end. */
  constructor(base, count) {
    this.base = base;
    this.#lists = [[retrieve(base)]];
    this.#indexes = new Int32Array(count);
  }

  /** Checks whether this node is in a network. After an error, assumes a single node. */
  async discover(signal) {
    try {
      const response = await fetch(`${this.base}/api/drive/servers?limit=${MAX_SERVERS}`, {
        headers: { Accept: 'application/json', ...csrfHeader() },
        signal,
      });
      const servers = response.ok ? await response.json() : [];
      this.#online = servers.filter((server) => !OFFLINE_STATES.includes(server.State))
        .map((server) => trimSlashes(server.Url));
      this.#lists[0] = this.#filled([this.base]).map(retrieve);
      this.#isListed = servers.some((server) => trimSlashes(server.Url) === this.base);
    } catch {
      signal.throwIfAborted();
    }
  }

  /** Records the URLs of the servers that store the chunk. */
  record(order, urls) {
    const reported = this.#isNetwork
      ? (urls ?? []).filter((url) => /^https?:\/\//.test(url) && URL.canParse(url)).map(trimSlashes)
      : [];
    const all = reported.length > 0 && this.#isListed ? reported : [...new Set([...reported, this.base])];
    const key = all.join('\n');
    if (!this.#known.has(key)) {
      this.#known.set(key, this.#lists.push(this.#filled(all).map(retrieve)) - 1);
    }
    this.#indexes[order] = this.#known.get(key);
  }

  /** Returns the chunk's URLs for the manifest; they begin with this node's URL if none were recorded. */
  of(order) {
    return this.#lists[this.#indexes[order]];
  }

  get #isNetwork() {
    return this.#online.length > 1;
  }

  /** Adds other servers of the network until there are three: any of them fetches a chunk from its peers. */
  #filled(urls) {
    const others = this.#isNetwork ? this.#online : [];
    return [...new Set([...urls, ...others])].slice(0, Math.max(urls.length, EXPECTED_URLS));
  }
}

const trimSlashes = (url) => url.replace(/\/+$/, '');

const retrieve = (base) => `${base}/api/drive/retrieve`;
