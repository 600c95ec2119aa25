/**
 * The queries and rows that only one protocol needs: S3, WebDAV, the sync apps, or the older systems. The requests and
 * answers of these protocols are in {@link apidrive.api} and {@link apidrive.legacy}.
 */
package apidrive.directory.protocols;
