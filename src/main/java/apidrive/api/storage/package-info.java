/**
 * The routes below {@code /api/drive/storage}: where a space stores its files, and the stores that it may use.
 * The routes of webhooks are here too, because the same people may add them.
 *
 * <p>Only full nodes answer these routes. Each resource checks its caller. No answer contains
 * the secrets of a store, and only the owner of a store sees its settings and errors.
 */
package apidrive.api.storage;
