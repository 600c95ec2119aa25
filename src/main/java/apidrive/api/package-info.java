/**
 * The protocols of API Drive, one sub-package each. A protocol translates ids, verbs, status codes and credentials,
 * and decides nothing: the rules about files are in {@link apidrive.drive}.
 *
 * <p>The native API is in {@code files}, {@code objects}, {@code chunks}, {@code accounts}, {@code storage},
 * {@code node} and {@code admin}. {@code s3} and {@code dav} serve the same files by S3 and WebDAV. {@code pages}
 * serves the pages, and {@code peer} serves other nodes.
 */
package apidrive.api;
