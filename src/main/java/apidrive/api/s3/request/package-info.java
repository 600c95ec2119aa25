/**
 * Reads and authenticates S3 requests. This package knows nothing about buckets and objects.
 *
 * <p>{@link Signatures} checks the {@link RequestHead} that the client sent, before any body is read. The result is an
 * {@link S3Request}. {@link Operation} tells what it asks for, and {@link Features} refuses it if the node lacks a
 * feature. {@link VerifiedBody} checks the body while it is read.
 */
package apidrive.api.s3.request;
