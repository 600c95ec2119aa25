// Destinations of a download. Each has write, abort, and end, which returns the result for the page.

import { t } from '../shared/language.js';
import { Failure } from '../shared/transfer/failure.js';

const FOLDER = 'apidrive'; // in the origin private file system
const MAX_IN_MEMORY = 2e9; // bytes; applies if the browser gives the page no disk storage

/** Opens the best sink that this browser supports. `handle` is a file that the user chose, or null. */
export async function openSink(handle, length) {
  if (handle) {
    return new FileSink(await handle.createWritable());
  }
  if (navigator.storage?.getDirectory) {
    return PrivateSink.open(length);
  }
  if (length !== null && length > MAX_IN_MEMORY) {
    throw new Failure(t('Over plain http your browser can save at most 2 GB. '
      + 'Open this page over https, or use the command line: java -jar apidrive.war get FILE.apidrive'));
  }
  return new MemorySink();
}

/** The file that the user chose. */
class FileSink {
  constructor(stream) {
    this.stream = stream;
  }

  write(data) {
    return this.stream.write(data);
  }

  async end() {
    await this.stream.close();
    return { isSaved: true };
  }

  async abort() {
    await this.stream.abort();
  }
}

/** A file in the browser's private file system, offered as a download when complete. The page removes it later. */
class PrivateSink {
  static async open(length) {
    const { quota = Infinity, usage = 0 } = await navigator.storage.estimate();
    if (length !== null && length > quota - usage) {
      throw new Failure(
        t('Your browser does not have enough room for the file. Make room on your disk, or use the command line: '
          + 'java -jar apidrive.war get FILE.apidrive'),
      );
    }
    const folder = await (await navigator.storage.getDirectory()).getDirectoryHandle(FOLDER, { create: true });
    const name = crypto.randomUUID();
    navigator.locks.request(`${FOLDER}-${name}`, () => new Promise(() => {})); // held while the page is open
    const handle = await folder.getFileHandle(name, { create: true });
    return new PrivateSink(folder, handle, await handle.createSyncAccessHandle());
  }

  constructor(folder, handle, access) {
    this.folder = folder;
    this.handle = handle;
    this.access = access;
  }

  async write(data) {
    for (let at = 0; at < data.length;) {
      at += this.access.write(data.subarray(at));
    }
  }

  async end() {
    this.access.flush();
    this.access.close();
    return { file: await this.handle.getFile() };
  }

  async abort() {
    this.access.close();
    await this.folder.removeEntry(this.handle.name);
  }
}

/** The fallback: collects the file in Blobs. */
class MemorySink {
  #parts = [];
  #length = 0;

  async write(data) {
    this.#length += data.length;
    if (this.#length > MAX_IN_MEMORY) {
      throw new Failure(t('Over plain http your browser can save at most 2 GB. Open this page over https.'));
    }
    this.#parts.push(new Blob([data]));
  }

  async end() {
    return { file: new Blob(this.#parts) };
  }

  async abort() {
    this.#parts = [];
  }
}

/** Removes the temporary files of pages that are no longer open. */
export async function cleanUp() {
  if (!navigator.storage?.getDirectory || !navigator.locks) {
    return;
  }
  const folder = await (await navigator.storage.getDirectory()).getDirectoryHandle(FOLDER, { create: true });
  const { held } = await navigator.locks.query();
  const inUse = new Set(held.map((lock) => lock.name));
  for await (const name of folder.keys()) {
    if (!inUse.has(`${FOLDER}-${name}`)) {
      await folder.removeEntry(name);
    }
  }
}
