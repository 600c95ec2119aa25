// Uploads one file to a path. Every write has a condition, so a retry never stores the file twice, and a change that
// the user has not seen is never replaced.

import { fileTag } from '../digest.js';
import { isInTheWay } from '../file-lock.js';
import { OverQuota } from './failure.js';
import { Gate } from './gate.js';
import { HttpError, encodePath, httpError } from '../http.js';
import { t } from '../language.js';
import { numbered } from '../names.js';
import { TransientError, retryAfter, terminate, transmit } from './tus.js';
import { MAX_DIRECT_BYTES, Upload, requireReadable, retryDelay, sliceOf } from './upload.js';

const MAX_SINGLE_REQUEST_BYTES = 4 * 1024 ** 2; // larger files are resumable
const MAX_NUMBER = 1_000; // of a name like "cv (2).pdf"
const HASHED_BYTES_PER_MS = 1_000; // the rate at which a very slow server turns a resumable upload into a file
const [EXISTS, LOCKED] = [412, 423];
const DATE_PRECISION_MS = 1_000; // of the header Date
/** The statuses after which a request is worth repeating. */
export const TRANSIENT = [408, 429, 502, 503, 504];

/** The header fields of every request to a target. */
export const headersOf = ({ sender }) => ({
  Accept: 'application/json',
  ...(sender && { 'Apidrive-Sender': encodeURIComponent(sender) }),
});

/** Omits a date that the server would refuse. */
function dateHeader(file) {
  const date = new Date(file.lastModified);
  const year = date.getUTCFullYear();
  return year >= 1 && year <= 9999 ? { 'Apidrive-Modified-At': date.toISOString() } : {};
}

/** A file with other bytes has the name. The upload keeps what it has sent, and can run again. */
export class Conflict extends HttpError {
  /**
   * @param {FileUpload} upload
   * @param {XMLHttpRequest} info the answer to ?info about the other file
   * @param {number} status of the refused write
   * @param {string} [tag] of the version that the write was to replace
   */
  constructor(upload, info, status, tag) {
    super(EXISTS, t('A file with this name is already there.'));
    this.upload = upload;
    this.other = JSON.parse(info.responseText);
    /** By the clock of the server, in ms. */
    this.foundBy = (Date.parse(info.getResponseHeader('Date')) || Date.now()) + DATE_PRECISION_MS;
    this.isChangedAgain = Boolean(tag) && tag !== this.other.ETag;
    this.isLocked = status === LOCKED || isInTheWay(this.other.Lock);
    this.mayReplace = status === EXISTS && !this.isLocked && this.other.Rights.includes('change');
  }
}

export class FileUpload {
  /** The ETag of the file once it is stored, if the server reveals it. */
  storedTag = null;
  #gate = new Gate();
  #item;
  #file; // what the server gets
  #target;
  #onProgress;
  #tag;
  #number = 1;
  #failures = 0;
  #isResumable;
  #wasOverQuota = false;
  #wasSentWhole = false; // although it could be resumable
  #resumable;
  #uploaded; // the last status of the resumable upload
  #batchResult; // stands for the answer to the next write

  /**
   * `item` is {file, path, tag}; `tag` is the ETag of the file that it may replace, if any. Calls `onProgress` like
   * Upload. `target` has:
   *
   *   url        the address to which the path is appended
   *   isPublic   whether files are stored there without encryption
   *   mayResume  whether the server takes resumable uploads from this browser
   *   isLink     whether the address is that of a link, which takes no parts
   *   sender     the name that the user of a link has given, if any
   *   encrypt    in an encrypted space, {file, path}: functions that return what the server gets
   */
  constructor(item, target, onProgress) {
    this.#target = target;
    this.#item = item;
    this.#onProgress = onProgress;
    this.#tag = item.tag;
  }

  /** The path at which the file is stored. */
  get path() {
    return this.#number === 1 ? this.#item.path : numbered(this.#item.path, this.#number);
  }

  cancel() {
    this.#gate.cancel();
    this.#resumable?.cancel();
  }

  /** Lets the next run replace the version that this ?info describes, and no other. */
  replace({ ETag }) {
    this.#tag = ETag;
  }

  /** Lets the next run store the file under the first free name with a number. */
  keepBoth() {
    this.#number++;
    this.#tag = undefined;
  }

  /** Returns the next write as a part for batch.js. Throws if the file cannot be read or encrypted. */
  async toPart() {
    await this.#prepare();
    const file = this.#file;
    return {
      path: encodePath(await this.#storedPath(this.path)),
      headers: this.#headers(),
      bytes: await (file instanceof Blob ? file : await sliceOf(file, 0, file.size)).arrayBuffer(),
      signal: this.#gate.signal,
      progress: (done) => this.#onProgress({ done, waiting: null }),
      settle: (result) => {
        this.#batchResult = result;
      },
    };
  }

  /** Resolves once the file is stored. Throws Conflict, another HttpError, Failure or Cancelled. */
  async run() {
    await this.#prepare();
    for (let isStored = false; !isStored;) {
      isStored = await this.#write().then(() => true, (refusal) => this.#adapt(refusal))
        .catch((problem) => this.#backOff(problem)) === true;
    }
    if (this.#uploaded?.key || this.#uploaded?.object === null) {
      terminate(this.#uploaded.url);
    }
  }

  async #prepare() {
    if (this.#file) {
      return;
    }
    if (this.#target.encrypt && !this.path.endsWith('/')) {
      await requireReadable(this.#item.file);
      this.#file = await this.#target.encrypt.file(this.#item.file, this.path, this.#gate.signal);
    } else {
      this.#file = this.#item.file;
    }
    this.#isResumable = this.#target.mayResume && this.#file.size > MAX_SINGLE_REQUEST_BYTES;
  }

  #headers() {
    return {
      'Content-Type': this.#file.type || 'application/octet-stream',
      ...dateHeader(this.#item.file),
      ...(this.#tag ? { 'If-Match': this.#tag } : { 'If-None-Match': '*' }),
    };
  }

  async #write() {
    const file = this.#file;
    if (this.#batchResult) {
      return this.#useBatchResult();
    }
    if (this.path.endsWith('/')) {
      return this.#send('PUT', '');
    }
    const headers = this.#headers();
    // a refusal that comes before the body is sent can look like a broken connection
    if (file.size > MAX_SINGLE_REQUEST_BYTES || this.#failures > 0) {
      const check = await this.#send('PUT', `?check&size=${file.size}`, headers);
      await this.#chooseWay(check.getResponseHeader('Apidrive-Direct') !== null);
    }
    if (!this.#isResumable) {
      return this.#send('PUT', '', headers, file instanceof Blob ? file : await sliceOf(file, 0, file.size), {
        progress: (done) => this.#onProgress({ done, waiting: null }),
      });
    }
    this.#resumable ??= await this.#newResumable();
    this.#uploaded ??= await this.#resumable.run();
    const { url, object, key } = this.#uploaded;
    if (object === null) {
      return this.#send('PUT', `?${url.split('?')[1]}&size=${file.size}`, headers);
    }
    return this.#send('PUT', `?root=${object.split('/').at(-1)}`, { ...headers, ...(key && { 'Apidrive-Key': key }) },
      null, { workMs: file.size / HASHED_BYTES_PER_MS });
  }

  #useBatchResult() {
    const { Status, Body } = this.#batchResult;
    this.#batchResult = null;
    this.#gate.signal.throwIfAborted();
    if (Status >= 300) {
      throw httpError(Status, JSON.stringify(Body));
    }
    this.storedTag = Body.ETag;
  }

  /** A file that goes to the object store tries one request, then parts: an object would be written as chunks. */
  async #chooseWay(isDirect) {
    if (isDirect && this.#isResumable && !this.#resumable) {
      this.#resumable = await this.#newResumable(!this.#target.isLink);
      this.#wasSentWhole = this.#file.size <= MAX_DIRECT_BYTES && !this.#resumable.isBegun;
      this.#isResumable = !this.#wasSentWhole;
    }
  }

  async #newResumable(isInParts = false) {
    const path = await this.#storedPath(this.path);
    this.#gate.signal.throwIfAborted();
    const options = this.#target.isPublic ? { lifetime: 'P1D' } : { private: '' };
    return new Upload(this.#file, this.#onProgress, options, this.#target.url + path,
      isInParts ? this.#target.url + encodePath(path) : null);
  }

  /** Changes the next write so that it can succeed, or throws. Returns true if the file is stored already. */
  async #adapt(refusal) {
    if (refusal.status === 413 && this.#target.mayResume && !this.#isResumable) {
      this.#isResumable = true; // a proxy wants smaller requests
      return false;
    }
    // A resumable upload counts against the uploader. One request counts only against the file's space.
    if (refusal instanceof OverQuota && !this.#wasOverQuota) {
      this.#wasOverQuota = true;
      this.#isResumable = false;
      this.#resumable.cancel();
      this.#resumable = null;
      return false;
    }
    const mayNotReplace = refusal.status === 403 && this.#tag;
    if ((![EXISTS, LOCKED].includes(refusal.status) && !mayNotReplace) || this.#number === MAX_NUMBER) {
      throw refusal;
    }
    return this.#compare(refusal);
  }

  /** Looks at the file that has the name. Returns true if it has the same bytes. */
  async #compare(refusal) {
    const info = await this.#send('GET', '?info')
      .catch((failure) => ([403, 404].includes(failure.status) ? null : Promise.reject(failure)));
    if (!info && this.#tag) { // it was deleted
      this.#tag = undefined;
      return false;
    }
    const conflict = info && new Conflict(this, info, refusal.status, this.#tag);
    if (conflict?.other.Kind !== 'file') {
      throw refusal;
    }
    const { Size, ETag, PartSizes } = conflict.other;
    if (Size === this.#file.size && ETag === `"${await fileTag(this.#file, PartSizes, this.#gate.signal)}"`) {
      this.storedTag = ETag;
      return true;
    }
    if (this.#number === 1) {
      throw conflict;
    }
    this.keepBoth();
    return false;
  }

  async #backOff(problem) {
    if (!(problem instanceof TransientError)) {
      throw problem;
    }
    await requireReadable(this.#item.file);
    this.#isResumable ||= this.#wasSentWhole && !this.#wasOverQuota;
    const delay = retryDelay(++this.#failures, problem.seconds);
    this.#onProgress({
      done: this.#uploaded?.offset ?? 0,
      waiting: { reason: problem.message, until: Date.now() + delay },
    });
    await this.#gate.wait(delay, new Promise((resolve) => {
      addEventListener('online', resolve, { once: true });
    }));
  }

  async #storedPath(path) {
    return this.#target.encrypt?.path(path) ?? path;
  }

  async #send(method, query, headers = {}, body = null, options = {}) {
    const url = this.#target.url + encodePath(await this.#storedPath(this.path)) + query;
    const request = await transmit(method, url, { ...headersOf(this.#target), ...headers }, body, {
      signal: this.#gate.signal,
      ...options,
    });
    if (TRANSIENT.includes(request.status)) {
      throw new TransientError(request.status === 429 ? t('The server is busy.') : t('The server is not available.'),
        retryAfter(request));
    }
    if (request.status >= 300) {
      throw httpError(request.status, request.responseText);
    }
    if (method === 'PUT') {
      this.storedTag = request.responseText ? JSON.parse(request.responseText).ETag : null; // proxies alter headers
    }
    return request;
  }
}
