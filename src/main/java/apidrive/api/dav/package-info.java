/**
 * WebDAV (RFC 4918, classes 1 and 2) at {@code /dav/}.
 *
 * <p>{@link DavProtocol} authenticates a request and passes it to the class for its method. Rights, locks, quotas and
 * conditions are checked by the transaction of the directory that makes the change.
 *
 * <p>{@link Multistatus} reads which properties a request asks for, and writes the answer as text, one file at a
 * time. The routes of the sync apps use it too, with other properties and another tree.
 *
 * <p>A library's WebDAV servlet was rejected: it builds a whole listing in memory, checks locks and conditions
 * outside the transaction, and deletes the destination before a MOVE, which loses the file's versions and shares.
 */
package apidrive.api.dav;
