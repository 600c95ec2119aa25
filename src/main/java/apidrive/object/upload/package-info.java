/**
 * Resumable uploads, whose bytes arrive in several requests. {@link apidrive.object.upload.Uploads} is the entry
 * point, and {@link apidrive.object.upload.UploadAppend} handles one request.
 * {@link apidrive.object.upload.UploadTable} stores the state between requests, so an upload survives a restart.
 */
package apidrive.object.upload;
