/**
 * Takes and ends the locks of people and programs. Each change checks them through {@code files.rows.LockRows}.
 *
 * <p>A program locks through WebDAV, refreshes its lock, and sends the token with each write. A person locks in the
 * browser or a sync app, and then writes from any device. Both kinds are rows of one table, and both expire.
 */
package apidrive.directory.features.lock;
