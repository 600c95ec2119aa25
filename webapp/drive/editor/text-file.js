// Loads and saves the file of the editor. Saving is an upload, so it has the same condition, retries and encryption.

import { bytes } from '../../shared/format.js';
import { exchange } from '../../shared/http.js';
import { nameOf, urlOf } from '../../shared/shares.js';
import { FileUpload } from '../../shared/transfer/file-upload.js';
import { currentFile, fileUrl } from '../api.js';
import { isEncrypted } from '../crypto/keyring.js';
import { decrypted, uploadEncryption } from '../encrypted.js';
import { decodeText, encodeText } from './text-format.js';

const MAX_BYTES = 1_000_000; // typing in a longer text is slow

const targetOf = ({ Space }, keepsBoth) => ({
  url: urlOf({ Space, Path: '' }),
  keepsBoth,
  encrypt: uploadEncryption({ Space }),
});

/** Fails with status 412 if a file with other bytes has the path. */
export const createEmpty = (file) =>
  new FileUpload(
    { file: new File([], file.Name, { type: 'text/plain; charset=utf-8' }), path: file.Path },
    targetOf(file, false),
    () => {},
  ).run();

export class TextFile {
  /** The text as it was last loaded or saved. */
  text;
  #file;
  #format;
  #upload = null;

  /** Reads the tag before the bytes, so that a change between the two leads to a copy, and is never replaced. */
  static async load(item) {
    const file = await currentFile(item);
    if (file.Size > MAX_BYTES) {
      throw new Error(`Files of more than ${bytes(MAX_BYTES)} cannot be edited here.`);
    }
    if (file.ContentEncoding) {
      throw new Error('This file is stored compressed, and cannot be edited here.');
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

  /** Returns the File that saving this text would store. */
  encode(text) {
    return new File([encodeText(text, this.#format)], this.name, { type: this.#file.MediaType });
  }

  /**
   * Stores a new version. If the file has changed elsewhere, stores a copy, and stands for that copy from then on.
   * Resolves with the ?info of the changed file in that case, and else with null. Calls `onProgress` like FileUpload.
   */
  async save(text, onProgress) {
    const { Path, ETag } = this.#file;
    const upload = new FileUpload({ file: this.encode(text), path: Path, tag: ETag }, targetOf(this.#file, true),
      onProgress);
    this.#upload = upload;
    await upload.run().catch((failure) => {
      throw upload.other && upload.other.ETag !== ETag
        ? new Error('The file was changed elsewhere, and a copy cannot be added to its folder.')
        : failure;
    });
    this.text = text;
    this.#file = { ...this.#file, Path: upload.path, ETag: upload.storedTag };
    return upload.other;
  }

  cancelSave() {
    this.#upload?.cancel();
  }
}
