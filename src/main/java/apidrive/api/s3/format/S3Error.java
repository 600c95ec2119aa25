package apidrive.api.s3.format;

/**
 * The errors that only S3 has, from "Error responses" in the Amazon S3 API Reference. Failures of the lower layers are
 * translated from their problem types.
 */
public enum S3Error {
    BAD_DIGEST(400, "BadDigest"),
    BUCKET_ALREADY_OWNED(409, "BucketAlreadyOwnedByYou"),
    CONTENT_SHA256_MISMATCH(400, "XAmzContentSHA256Mismatch"),
    ENTITY_TOO_LARGE(400, "EntityTooLarge"),
    ENTITY_TOO_SMALL(400, "EntityTooSmall"),
    EXPIRED_TOKEN(400, "ExpiredToken"),
    INCOMPLETE_BODY(400, "IncompleteBody"),
    INVALID_ACCESS_KEY_ID(403, "InvalidAccessKeyId"),
    INVALID_ACTION(400, "InvalidAction"),
    INVALID_BUCKET_NAME(400, "InvalidBucketName"),
    INVALID_DIGEST(400, "InvalidDigest"),
    INVALID_PART(400, "InvalidPart"),
    INVALID_PART_ORDER(400, "InvalidPartOrder"),
    INVALID_POLICY_DOCUMENT(400, "InvalidPolicyDocument"),
    INVALID_REQUEST(400, "InvalidRequest"),
    INVALID_STORAGE_CLASS(400, "InvalidStorageClass"),
    INVALID_TAG(400, "InvalidTag"),
    INVALID_TOKEN(400, "InvalidToken"),
    MALFORMED_XML(400, "MalformedXML"),
    METHOD_NOT_ALLOWED(405, "MethodNotAllowed"),
    NO_LOCK_OF_BUCKET(404, "ObjectLockConfigurationNotFoundError"),
    NO_LOCK_OF_VERSION(404, "NoSuchObjectLockConfiguration"),
    NO_SUCH_BUCKET_POLICY(404, "NoSuchBucketPolicy"),
    NO_SUCH_CORS_CONFIGURATION(404, "NoSuchCORSConfiguration"),
    NO_SUCH_KEY(404, "NoSuchKey"),
    NO_SUCH_LIFECYCLE_CONFIGURATION(404, "NoSuchLifecycleConfiguration"),
    NO_SUCH_PUBLIC_ACCESS_BLOCK(404, "NoSuchPublicAccessBlockConfiguration"),
    NO_SUCH_TAG_SET(404, "NoSuchTagSet"),
    NO_SUCH_VERSION(404, "NoSuchVersion"),
    NOT_IMPLEMENTED(501, "NotImplemented"),
    OWNERSHIP_CONTROLS_NOT_FOUND(404, "OwnershipControlsNotFoundError"),
    REQUEST_TIME_TOO_SKEWED(403, "RequestTimeTooSkewed"),
    SIGNATURE_DOES_NOT_MATCH(403, "SignatureDoesNotMatch");

    private final int status;
    private final String code;

    S3Error(int status, String code) {
        this.status = status;
        this.code = code;
    }

    /** Returns the exception to throw; {@code message} is one or more sentences. */
    public S3Failure because(String message) {
        return new S3Failure(status, code, message);
    }
}
