/**
 * The S3 protocol. The buckets of an access key are the top folders of its account's space.
 *
 * <p>{@link S3Protocol} checks the signature of a request, and wraps its body in a stream that checks digests
 * ({@link apidrive.api.s3.request}). S3Proxy's handler then parses the operation, calls a store that acts as the
 * client, and writes the XML.
 */
package apidrive.api.s3;
