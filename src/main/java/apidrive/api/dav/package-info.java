/**
 * WebDAV (RFC 4918, classes 1 and 2) at {@code /dav/}.
 *
 * <p>{@link DavProtocol} authenticates a request and passes it to the class for its method. Rights, locks, quotas and
 * conditions are checked by the transaction of the directory that makes the change.
 *
 * <p>Jackrabbit reads the simple headers, and supplies the XML helpers and elements. Its servlet was rejected: it
 * builds a whole listing in memory, checks locks and conditions outside the transaction, and deletes the destination
 * before a MOVE, which loses the file's versions and shares. Never pass a client's XML to its {@code DavPropertyName}
 * or {@code LockInfo}: they keep every name in a static map, so a client could fill the heap.
 */
package apidrive.api.dav;
