// Loads and saves the file of the editor. Saving is an upload, so it has the same condition, retries and encryption.

import { isInTheWay } from '../../shared/file-lock.js';
import { bytes } from '../../shared/format.js';
import { exchange } from '../../shared/http.js';
import { t } from '../../shared/language.js';
import { nameOf, urlOf } from '../../shared/shares.js';
import { Questions } from '../../shared/transfer/conflict.js';
import { Conflict, FileUpload } from '../../shared/transfer/file-upload.js';
import { account, isSame, may } from '../account.js';
import { parentOf } from '../address.js';
import { currentFile, fileUrl } from '../api.js';
import { isEncrypted } from '../crypto/keyring.js';
import { decrypted, uploadEncryption } from '../encrypted.js';
import { decodeText, encodeText } from './text-format.js';

const MAX_BYTES = 1_000_000; // typing in a longer text is slow

const targetOf = ({ Space }) => ({ url: urlOf({ Space, Path: '' }), encrypt: uploadEncryption({ Space }) });

/** Fails with status 412 if a file with other bytes has the path. */
export const createEmpty = (file) =>
  new FileUpload(
    { file: new File([], file.Name, { type: 'text/plain; charset=utf-8' }), path: file.Path },
    targetOf(file),
    () => {},
  ).run();

export class TextFile {
  /** The text as it was last loaded or saved. */
  text;
  #file;
  #format;
  #upload = null;

  /** Reads the tag before the bytes, so that a change between the two leads to a question. */
  static async load(item) {
    const file = await currentFile(item);
    if (file.Size > MAX_BYTES) {
      throw new Error(t('Files of more than {size} cannot be edited here.', { size: bytes(MAX_BYTES) }));
    }
    if (file.ContentEncoding) {
      throw new Error(t('This file is stored compressed, and cannot be edited here.'));
    }
    const body = await (isEncrypted(file) ? decrypted(file, file.MediaType) : exchange('GET', fileUrl(file, {})));
    return new TextFile(file, decodeText(await body.arrayBuffer(), file.MediaType));
  }

  constructor(file, { text, format }) {
    this.text = text;
    this.#file = file;
    this.#format = format;
  }

  get name() {
    return nameOf(this.#file);
  }

  /** The last known Lock of the file, if any. */
  get lock() {
    return this.#file.Lock;
  }

  /** Takes the Lock from the file's entry among `items`, if it has one there. */
  updateLock(items) {
    this.#file.Lock = (items.find((item) => isSame(item, this.#file)) ?? this.#file).Lock;
  }

  /** Returns the File that saving this text would store. */
  encode(text) {
    return new File([encodeText(text, this.#format)], this.name, { type: this.#file.MediaType });
  }

  /**
   * Stores a new version. If the file is locked or has changed elsewhere, asks what to do. After "Keep both", it
   * stands for the copy. Calls `onProgress` like FileUpload.
   */
  async save(text, onProgress) {
    const { Path, ETag } = this.#file;
    const upload = new FileUpload({ file: this.encode(text), path: Path, tag: ETag }, targetOf(this.#file),
      onProgress);
    const mayKeepBoth = may('add', parentOf(this.#file));
    const questions = new Questions({ mayKeepBoth, skipLabel: t('Cancel'), me: account.name });
    const run = () =>
      upload.run().catch(async (failure) => {
        if (!(failure instanceof Conflict)) {
          throw failure;
        }
        if (!await questions.settle(failure, this.name)) {
          throw new Error(failure.isLocked ? t('The file is locked.') : t('The file on the drive is unchanged.'));
        }
        await run();
      });
    this.#upload = upload;
    await run();
    const Lock = upload.path === Path && !isInTheWay(this.lock) ? this.lock : null;
    this.text = text;
    this.#file = { ...this.#file, Path: upload.path, ETag: upload.storedTag, Lock };
  }

  cancelSave() {
    this.#upload?.cancel();
  }
}
