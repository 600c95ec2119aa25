/**
 * Reads and authenticates S3 requests. This package knows nothing about buckets and objects.
 *
 * <p>{@link apidrive.api.s3.request.Signatures} checks the {@link apidrive.api.s3.request.RequestHead} that the client
 * sent. The result is an {@link apidrive.api.s3.request.S3Request}, which {@link apidrive.api.s3.request.Features}
 * refuses if the node lacks a feature. {@link apidrive.api.s3.request.VerifiedBody} checks the body while it is read.
 *
 * <p>S3Proxy's own authentication was rejected: it reads bodies and forms into memory before it knows the client, and
 * accepts {@code x-amz-} headers that are not signed.
 */
package apidrive.api.s3.request;
