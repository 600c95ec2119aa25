package apidrive.api.s3.request;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names that policies have for what a request does. Source: "Required permissions for S3 API operations". */
public final class IamActions {
    /** What a write of an object also does if it has one of these headers. */
    private static final Map<String, String> OF_OBJECT_HEADERS = Map.of("x-amz-acl", "s3:PutObjectAcl",
            "x-amz-tagging", "s3:PutObjectTagging", "x-amz-object-lock-mode", "s3:PutObjectRetention",
            "x-amz-object-lock-legal-hold", "s3:PutObjectLegalHold",
            "x-amz-bypass-governance-retention", "s3:BypassGovernanceRetention");
    /** What a write of a bucket also does if it has one of these headers. */
    private static final Map<String, String> OF_BUCKET_HEADERS = Map.of("x-amz-acl", "s3:PutBucketAcl",
            "x-amz-object-ownership", "s3:PutBucketOwnershipControls",
            "x-amz-bucket-object-lock-enabled", "s3:PutBucketObjectLockConfiguration");
    /** The values that mean the same as no header. Some clients always send them. */
    private static final Map<String, String> DEFAULTS = Map.of("x-amz-acl", "private",
            "x-amz-bypass-governance-retention", "false", "x-amz-bucket-object-lock-enabled", "false");
    private static final Pattern BEFORE_VERSION =
            Pattern.compile("(Get|Delete)Object$|Object(?=Acl|Attributes|Tagging)");

    private IamActions() {
    }

    /** Returns the actions of a request on its bucket or key. */
    public static Stream<String> of(Operation operation, S3Request request, boolean hasVersionId) {
        boolean isWrite = !List.of("GET", "HEAD").contains(request.method());
        Map<String, String> ofHeaders = operation.isOnObjects() ? OF_OBJECT_HEADERS : OF_BUCKET_HEADERS;
        return Stream.concat(of(operation, hasVersionId),
                ofHeaders.keySet().stream().filter(name -> isWrite && hasEffect(request, name)).map(ofHeaders::get));
    }

    /**
     * Returns the actions of an operation. With a version id, it has those of versions in addition, and not instead as
     * at Amazon: otherwise the id {@code null} would get past a denial of s3:GetObject or s3:DeleteObject.
     */
    public static Stream<String> of(Operation operation, boolean hasVersionId) {
        return Stream.of(operation.actions.split(" ")).map("s3:"::concat).flatMap(name -> hasVersionId
                ? Stream.of(name, BEFORE_VERSION.matcher(name).replaceFirst("$0Version")) : Stream.of(name));
    }

    /** Returns all actions on objects, or all on a bucket. */
    public static Set<String> all(boolean onObjects) {
        return Stream.concat(OF_OBJECT_HEADERS.values().stream().filter(_ -> onObjects), Stream.of(Operation.values())
                .filter(one -> one != Operation.LIST_BUCKETS && one.isOnObjects() == onObjects)
                .flatMap(one -> of(one, true))).collect(Collectors.toSet());
    }

    private static boolean hasEffect(S3Request request, String header) {
        return request.header(header)
                .filter(value -> !value.isEmpty() && !value.equalsIgnoreCase(DEFAULTS.get(header))).isPresent();
    }
}
