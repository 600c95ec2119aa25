/**
 * The queries that only WebDAV needs: properties, the creation of locks, and COPY and MOVE by the rules of RFC 4918.
 * The parent package enforces locks, because they bind all protocols.
 */
package apidrive.directory.protocols.dav;
