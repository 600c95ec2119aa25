package apidrive.api.s3.request;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.api.s3.format.S3Error;
import apidrive.http.auth.AuthHeaders;

/**
 * The table of S3 operations. A request's method, its target, a subresource in its query, and a copy source choose
 * one row. The names are those of the Amazon S3 API Reference.
 */
public enum Operation {
    LIST_BUCKETS("GET", "/", "ListAllMyBuckets"),

    CREATE_BUCKET("PUT", "/bucket", "CreateBucket"),
    HEAD_BUCKET("HEAD", "/bucket", "ListBucket"),
    DELETE_BUCKET("DELETE", "/bucket", "DeleteBucket"),
    GET_BUCKET_LOCATION("GET", "/bucket?location", "GetBucketLocation"),
    GET_BUCKET_VERSIONING("GET", "/bucket?versioning", "GetBucketVersioning"),
    PUT_BUCKET_VERSIONING("PUT", "/bucket?versioning", "PutBucketVersioning"),
    GET_BUCKET_NOTIFICATION_CONFIGURATION("GET", "/bucket?notification", "GetBucketNotification"),
    PUT_BUCKET_NOTIFICATION_CONFIGURATION("PUT", "/bucket?notification", "PutBucketNotification"),
    GET_BUCKET_ENCRYPTION("GET", "/bucket?encryption", "GetEncryptionConfiguration"),
    PUT_BUCKET_ENCRYPTION("PUT", "/bucket?encryption", "PutEncryptionConfiguration"),
    DELETE_BUCKET_ENCRYPTION("DELETE", "/bucket?encryption", "PutEncryptionConfiguration"),
    GET_BUCKET_CORS("GET", "/bucket?cors", "GetBucketCORS"),
    PUT_BUCKET_CORS("PUT", "/bucket?cors", "PutBucketCORS"),
    DELETE_BUCKET_CORS("DELETE", "/bucket?cors", "PutBucketCORS"),

    GET_BUCKET_LIFECYCLE_CONFIGURATION("GET", "/bucket?lifecycle", "GetLifecycleConfiguration"),
    PUT_BUCKET_LIFECYCLE_CONFIGURATION("PUT", "/bucket?lifecycle", "PutLifecycleConfiguration"),
    DELETE_BUCKET_LIFECYCLE("DELETE", "/bucket?lifecycle", "PutLifecycleConfiguration"),

    LIST_OBJECTS("GET", "/bucket", "ListBucket"),
    LIST_OBJECT_VERSIONS("GET", "/bucket?versions", "ListBucketVersions"),

    GET_OBJECT("GET", "/bucket/key", "GetObject"),
    HEAD_OBJECT("HEAD", "/bucket/key", "GetObject"),
    GET_OBJECT_ATTRIBUTES("GET", "/bucket/key?attributes", "GetObject GetObjectAttributes"),
    PUT_OBJECT("PUT", "/bucket/key", "PutObject"),
    COPY_OBJECT("PUT", "/bucket/key from source", "PutObject"),
    DELETE_OBJECT("DELETE", "/bucket/key", "DeleteObject", "versionId"),
    DELETE_OBJECTS("POST", "/bucket?delete", "DeleteObject"),

    LIST_MULTIPART_UPLOADS("GET", "/bucket?uploads", "ListBucketMultipartUploads"),
    CREATE_MULTIPART_UPLOAD("POST", "/bucket/key?uploads", "PutObject"),
    UPLOAD_PART("PUT", "/bucket/key?uploadId", "PutObject", "partNumber"),
    UPLOAD_PART_COPY("PUT", "/bucket/key?uploadId from source", "PutObject", "partNumber"),
    LIST_PARTS("GET", "/bucket/key?uploadId", "ListMultipartUploadParts"),
    COMPLETE_MULTIPART_UPLOAD("POST", "/bucket/key?uploadId", "PutObject"),
    ABORT_MULTIPART_UPLOAD("DELETE", "/bucket/key?uploadId", "AbortMultipartUpload"),

    GET_BUCKET_TAGGING("GET", "/bucket?tagging", "GetBucketTagging"),
    PUT_BUCKET_TAGGING("PUT", "/bucket?tagging", "PutBucketTagging"),
    DELETE_BUCKET_TAGGING("DELETE", "/bucket?tagging", "PutBucketTagging"),
    GET_OBJECT_TAGGING("GET", "/bucket/key?tagging", "GetObjectTagging"),
    PUT_OBJECT_TAGGING("PUT", "/bucket/key?tagging", "PutObjectTagging", "versionId"),
    DELETE_OBJECT_TAGGING("DELETE", "/bucket/key?tagging", "DeleteObjectTagging", "versionId"),

    GET_BUCKET_POLICY("GET", "/bucket?policy", "GetBucketPolicy"),
    PUT_BUCKET_POLICY("PUT", "/bucket?policy", "PutBucketPolicy"),
    DELETE_BUCKET_POLICY("DELETE", "/bucket?policy", "DeleteBucketPolicy"),
    GET_BUCKET_POLICY_STATUS("GET", "/bucket?policyStatus", "GetBucketPolicyStatus"),
    GET_PUBLIC_ACCESS_BLOCK("GET", "/bucket?publicAccessBlock", "GetBucketPublicAccessBlock"),
    PUT_PUBLIC_ACCESS_BLOCK("PUT", "/bucket?publicAccessBlock", "PutBucketPublicAccessBlock"),
    DELETE_PUBLIC_ACCESS_BLOCK("DELETE", "/bucket?publicAccessBlock", "PutBucketPublicAccessBlock"),
    GET_BUCKET_OWNERSHIP_CONTROLS("GET", "/bucket?ownershipControls", "GetBucketOwnershipControls"),
    PUT_BUCKET_OWNERSHIP_CONTROLS("PUT", "/bucket?ownershipControls", "PutBucketOwnershipControls"),
    DELETE_BUCKET_OWNERSHIP_CONTROLS("DELETE", "/bucket?ownershipControls", "PutBucketOwnershipControls"),

    GET_OBJECT_LOCK_CONFIGURATION("GET", "/bucket?object-lock", "GetBucketObjectLockConfiguration"),
    PUT_OBJECT_LOCK_CONFIGURATION("PUT", "/bucket?object-lock", "PutBucketObjectLockConfiguration"),
    GET_OBJECT_RETENTION("GET", "/bucket/key?retention", "GetObjectRetention"),
    PUT_OBJECT_RETENTION("PUT", "/bucket/key?retention", "PutObjectRetention", "versionId"),
    GET_OBJECT_LEGAL_HOLD("GET", "/bucket/key?legal-hold", "GetObjectLegalHold"),
    PUT_OBJECT_LEGAL_HOLD("PUT", "/bucket/key?legal-hold", "PutObjectLegalHold", "versionId"),

    GET_BUCKET_ACL("GET", "/bucket?acl", "GetBucketAcl"),
    PUT_BUCKET_ACL("PUT", "/bucket?acl", "PutBucketAcl"),
    GET_OBJECT_ACL("GET", "/bucket/key?acl", "GetObjectAcl"),
    PUT_OBJECT_ACL("PUT", "/bucket/key?acl", "PutObjectAcl", "versionId");

    public static final String COPY_SOURCE = "x-amz-copy-source";
    /** The parameters that choose an operation. */
    static final Set<String> SUBRESOURCES = Stream.of(values()).flatMap(operation -> operation.subresource.stream())
            .collect(Collectors.toUnmodifiableSet());

    private static final Map<String, Operation> BY_REQUEST = Stream.of(values())
            .collect(Collectors.toMap(operation -> operation.method + " " + operation.target, operation -> operation));
    /** The parameters of reads that clients send without a value. Any other such parameter is a subresource. */
    private static final Pattern OF_READS = Pattern.compile("continuation-token|delimiter|encoding-type|fetch-owner"
            + "|list-type|max-.+|(.+-)?marker|partNumber|prefix|response-.+|start-after|versionId|x-amz-.+");
    /** What SDKs add to any request: the name of the operation, signatures, and the headers of a presigned URL. */
    private static final Pattern OF_CLIENTS = Pattern.compile("(?i)x-id|x-amz-(?!version-id).+"
            + "|AWSAccessKeyId|Signature|Expires|cache-control"
            + "|content-(type|md5|length|disposition|encoding|language)");

    /** Its names in a policy, without {@code s3:}, separated by spaces. */
    final String actions;
    private final String method;
    private final String target;
    private final Optional<String> subresource;
    private final Set<String> parameters;

    /** {@code parameters} are those that an operation which changes something may have besides its subresource. */
    Operation(String method, String target, String actions, String... parameters) {
        this.actions = actions;
        this.method = method;
        this.target = target;
        this.subresource = Stream.of(target.split("[? ]")).skip(1).findFirst().filter(_ -> target.contains("?"));
        this.parameters = Set.of(parameters);
    }

    /**
     * Returns the operation of a request. Throws NotImplemented, MethodNotAllowed or MALFORMED, also for a parameter
     * that a change would ignore: a request that is meant for one version or part could replace the object.
     */
    public static Operation of(S3Request request) {
        String path = !request.key().isEmpty() ? "/bucket/key" : request.bucket().isEmpty() ? "/" : "/bucket";
        String subresource = request.parameters().keySet().stream().filter(SUBRESOURCES::contains).sorted()
                .map("?"::concat).collect(Collectors.joining());
        boolean isCopy = request.method().equals("PUT") && request.header(COPY_SOURCE).isPresent();
        Operation operation = BY_REQUEST.get(request.method() + " " + path + subresource
                + (isCopy ? " from source" : ""));
        if (operation == null) {
            throw subresource.isEmpty() && request.parameters().values().stream().noneMatch(String::isEmpty)
                    ? S3Error.METHOD_NOT_ALLOWED.because("S3 has no " + request.method() + " for this address.")
                    : Features.notImplemented(request.method() + " with this query");
        }
        request.parameters().forEach((name, value) -> operation.requireKnown(name, value));
        return operation;
    }

    /** Whether the body is the content of an object or a part. Any other body is a small document. */
    public boolean isUpload() {
        return this == PUT_OBJECT || this == UPLOAD_PART;
    }

    /** Whether it applies to objects; otherwise to a bucket, or to all of them. */
    public boolean isOnObjects() {
        return target.startsWith("/bucket/key") || this == DELETE_OBJECTS;
    }

    private void requireKnown(String name, String value) {
        if (subresource.equals(Optional.of(name))) {
            return;
        }
        if (AuthHeaders.SAFE.contains(method)) {
            if (value.isEmpty() && !OF_READS.matcher(name).matches()) {
                throw Features.notImplemented(method + " ?" + name);
            }
        } else if (name.equals("versionId") || name.equals("partNumber")) {
            if (value.isEmpty() || !parameters.contains(name)) {
                throw MALFORMED.because(name + " is empty, or has no meaning in this request");
            }
        } else if (!OF_CLIENTS.matcher(name).matches()) {
            throw Features.notImplemented(method + " ?" + name);
        }
    }
}
