/**
 * Objects over HTTP: {@code /api/drive/object} ({@link ObjectResource}) and, for uploads that can be resumed with the
 * tus protocol, {@code /api/drive/upload} ({@link UploadResource}, {@link TusFilter}).
 *
 * <p>Untrusted content is served from this node's own origin. So media types come from the uploader and are never
 * guessed ({@code nosniff}). Only content that cannot run scripts is shown inline; the rest is a sandboxed download
 * ({@link apidrive.http.download.ContentHeaders}).
 *
 * <p>Answers are streamed with a Content-Length. If a chunk cannot be read after the status was sent,
 * {@link apidrive.http.AbortedResponseFilter} closes the connection early, which every client treats as a failure. The
 * first bytes are fetched before the status is sent, so a failure at the start gives a normal error.
 *
 * <p>Other protocols serve objects in the same way through {@link apidrive.http.download.ObjectResponder}.
 *
 * <p>JAX-RS evaluates the conditions of a GET. {@link apidrive.http.download.ByteRanges} exists because JAX-RS has no
 * range support, and {@link apidrive.common.wire.Disposition} because the alternative comes with a multipart library
 * that nothing else needs.
 */
package apidrive.api.objects;
