/**
 * The S3 protocol. The buckets of an access key are the top folders of its account's space.
 *
 * <p>{@link S3Protocol} checks the signature of a request, and looks up its operation in one table
 * ({@link apidrive.api.s3.request}). {@link Operations} then calls the method for it, which translates between S3's
 * headers and XML ({@link apidrive.api.s3.format}) and the directory ({@link apidrive.api.s3.convert}).
 *
 * <p>JAX-RS was rejected, because S3 chooses operations by query and headers. The AWS SDK's model was rejected,
 * because it writes requests and reads answers, and a server does the reverse.
 */
package apidrive.api.s3;
