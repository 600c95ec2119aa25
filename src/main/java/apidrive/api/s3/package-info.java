/**
 * The S3 protocol. The buckets of an access key are the top folders of its account's space.
 *
 * <p>{@link apidrive.api.s3.S3Protocol} checks the signature of a request, and wraps its body in a stream that checks
 * digests. S3Proxy's handler then parses the operation, calls a store that acts as the client, and writes the XML.
 *
 * <p>S3Proxy's own authentication was rejected: it reads bodies and forms into memory before it knows the client, and
 * accepts {@code x-amz-} headers that are not signed.
 */
package apidrive.api.s3;
