/**
 * Reads and authenticates S3 requests. This package knows nothing about buckets and objects.
 *
 * <p>{@link Signatures} checks the {@link RequestHead} that the client sent. The result is an {@link S3Request}, which
 * {@link Features} refuses if the node lacks a feature. {@link VerifiedBody} checks the body while it is read.
 *
 * <p>S3Proxy's own authentication was rejected: it reads bodies and forms into memory before it knows the client, and
 * accepts {@code x-amz-} headers that are not signed.
 */
package apidrive.api.s3.request;
