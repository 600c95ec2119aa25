/**
 * Resumable uploads, whose bytes arrive in several requests. {@link Uploads} is the entry point, and
 * {@link UploadAppend} handles one request. {@link UploadTable} stores the state between requests, so an upload
 * survives a restart.
 */
package apidrive.object.resumable;
