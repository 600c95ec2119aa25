package apidrive.api.s3.request;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import apidrive.http.auth.AuthHeaders;
import org.gaul.s3proxy.S3ErrorCode;
import org.gaul.s3proxy.S3ProxyException;

/**
 * Refuses requests for features that the node lacks. S3Proxy ignores subresources that it does not know, so that
 * {@code PUT key?renameObject} would empty the object; for known but unsupported ones, it logs the object's key.
 */
public final class Features {
    private static final Set<String> READ = Set.of("acl", "attributes", "continuation-token", "delimiter",
            "encoding-type", "fetch-owner", "key-marker", "list-type", "location", "marker", "max-buckets", "max-keys",
            "max-parts", "max-uploads", "part-number-marker", "partNumber", "prefix", "response-cache-control",
            "response-content-disposition", "response-content-encoding", "response-content-language",
            "response-content-type", "response-expires", "start-after", "tagging", "upload-id-marker", "uploadId",
            "uploads", "version-id-marker", "versionId", "versioning", "versions");
    private static final Map<String, Set<String>> OF_SERVICE = Map.of("GET", READ);
    private static final Map<String, Set<String>> OF_BUCKET = Map.of("GET", READ, "HEAD", READ,
            "PUT", Set.of("acl", "tagging", "versioning"), "POST", Set.of("delete"), "DELETE", Set.of("tagging"));
    private static final Map<String, Set<String>> OF_OBJECT = Map.of("GET", READ, "HEAD", READ,
            "PUT", Set.of("acl", "partNumber", "tagging", "uploadId", "versionId"),
            "POST", Set.of("uploadId", "uploads"), "DELETE", Set.of("tagging", "uploadId", "versionId"));
    private static final Pattern MISSING_HEADERS = Pattern.compile("x-amz-(grant-|object-lock-|website-|write-offset-"
            + "|checksum-(?!algorithm|mode|type|crc32|crc64nvme|sha1|sha256))");
    /** What SDKs add to any request: the name of the operation, signatures, and the headers of a presigned URL. */
    private static final Pattern OF_CLIENTS = Pattern.compile("(?i)x-id|x-amz-(?!version-id).+"
            + "|AWSAccessKeyId|Signature|Expires|cache-control"
            + "|content-(type|md5|length|disposition|encoding|language)");
    private static final Set<String> PRIVATE_ACLS =
            Set.of("private", "bucket-owner-read", "bucket-owner-full-control");

    private Features() {
    }

    /** Throws NotImplemented, MethodNotAllowed or InvalidArgument. */
    public static void check(S3Request request) {
        Set<String> known = parameters(request);
        request.parameters().forEach((name, value) -> {
            boolean isSubresource = value.isEmpty() && !name.startsWith(RequestHead.AMZ);
            if (isSubresource && !known.contains(name)) {
                throw notImplemented(request.method() + " ?" + name);
            }
        });
        if (!AuthHeaders.SAFE.contains(request.method())) {
            checkChange(request, known);
        }
        request.headers().forEach((name, value) -> {
            if (MISSING_HEADERS.matcher(name).lookingAt() || name.equals("x-amz-acl") && !isPrivate(value)) {
                throw notImplemented("The header " + name);
            }
        });
        if (request.isUpload() && request.header("content-range").isPresent()) {  // RFC 9110 §14.5
            throw MALFORMED.because("a PUT replaces the whole object, so it cannot have a Content-Range");
        }
        if (request.method().equals("POST") && Collections.disjoint(known, request.parameters().keySet())) {
            throw new S3ProxyException(S3ErrorCode.METHOD_NOT_ALLOWED);
        }
        if (request.method().equals("PUT") && request.parameter("partNumber").isPresent()
                && request.parameter("uploadId").isEmpty()) {
            throw MALFORMED.because("a part needs an uploadId");
        }
    }

    /** Returns the names of the parameters that have a meaning in this request. */
    public static Set<String> parameters(S3Request request) {
        Map<String, Set<String>> byMethod = request.key().isEmpty() ? OF_BUCKET : OF_OBJECT;
        return Optional.ofNullable((request.bucket().isEmpty() ? OF_SERVICE : byMethod).get(request.method()))
                .orElseThrow(() -> new S3ProxyException(S3ErrorCode.METHOD_NOT_ALLOWED));
    }

    public static S3ProxyException notImplemented(String feature) {
        return new S3ProxyException(S3ErrorCode.NOT_IMPLEMENTED, feature + " is not implemented.");
    }

    /** If the node ignored a parameter, a request that is meant for one version or part could replace the object. */
    private static void checkChange(S3Request request, Set<String> known) {
        Set<String> sent = request.parameters().keySet();
        for (String name : sent) {
            if (!known.contains(name) && !OF_CLIENTS.matcher(name).matches()) {
                throw notImplemented(request.method() + " ?" + name);
            }
        }
        if (request.parameter("versionId").filter(String::isEmpty).isPresent()) {
            throw MALFORMED.because("versionId is empty");
        }
        if (request.method().equals("PUT") && sent.contains("versionId")
                && Collections.disjoint(sent, Set.of("acl", "tagging"))) {
            throw MALFORMED.because("an upload cannot have a versionId");
        }
    }

    private static boolean isPrivate(String acl) {
        return acl.isEmpty() || PRIVATE_ACLS.contains(acl);
    }
}
