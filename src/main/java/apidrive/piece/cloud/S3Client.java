package apidrive.piece.cloud;

import static org.apache.hc.core5.http.HttpStatus.SC_NOT_FOUND;
import static org.apache.hc.core5.http.HttpStatus.SC_OK;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

import apidrive.common.problem.ProblemException;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Sends requests to one S3 bucket, signed with Signature Version 4, and explains its errors. Thread-safe. */
final class S3Client {
    static final String URL = "Url";
    static final String BUCKET = "Bucket";
    static final String REGION = "Region";
    static final String ACCESS_KEY = "AccessKey";
    static final String SECRET_KEY = "SecretKey";

    private static final AwsV4HttpSigner SIGNER = AwsV4HttpSigner.create();
    private static final int MAX_ERROR_BYTES = 64 << 10;  // parsed, it can take 20 times as much
    private static final Set<String> FULL =
            Set.of("QuotaExceeded", "XMinioStorageFull", "XMinioAdminBucketQuotaExceeded");
    private static final Map<String, String> ERRORS = Map.of(
            "NoSuchBucket", "has no such bucket",
            "InvalidAccessKeyId", "does not know the access key",
            "SignatureDoesNotMatch", "refuses the secret key",
            "AccessDenied", "denies access; the key must be allowed to list the bucket, and to put, get and delete",
            "AuthorizationHeaderMalformed", "expects another region or access key",
            "PermanentRedirect", "has the bucket in another region, which has its own URL",
            "RequestTimeTooSkewed", "says that the clock of this node is wrong");

    private final CloudHttp http;
    private final Supplier<Map<String, String>> secrets;
    private final String bucketUrl;
    private final String region;

    S3Client(CloudHttp http, Map<String, String> settings, Supplier<Map<String, String>> secrets) {
        this.http = http;
        this.secrets = secrets;
        this.bucketUrl = settings.get(URL) + (settings.containsKey(BUCKET) ? "/" + settings.get(BUCKET) : "");
        this.region = settings.get(REGION);
    }

    /** {@code path} is an encoded key, a query, or both. */
    CloudRequest request(String method, String path) {
        return CloudRequest.of(method, bucketUrl + "/" + path);
    }

    /** Returns a page of the keys that begin with {@code prefix}, as ListObjectsV2 answers. */
    Xml list(String prefix, Optional<String> cursor, int size, int maxBytes) {
        CloudReply reply = send(request("GET", "?list-type=2&max-keys=" + size + "&prefix="
                + CloudRequest.encode(prefix)
                + cursor.map(token -> "&continuation-token=" + CloudRequest.encode(token)).orElse("")), maxBytes);
        return Xml.parse(reply.body(), "ListBucketResult").filter(any -> reply.status() == SC_OK)
                .filter(page -> !page.texts("IsTruncated").contains("true") || next(page).isPresent())
                .orElseThrow(() -> failure(reply));
    }

    /** Returns the cursor that follows a page of {@link #list}; empty after the last. */
    static Optional<String> next(Xml page) {
        return page.text("IsTruncated").filter("true"::equals).flatMap(any -> page.text("NextContinuationToken"));
    }

    CloudReply send(CloudRequest request, int maxBytes) {
        Map<String, String> key = secrets.get();
        SdkHttpRequest signed = SIGNER.sign(signing -> signing
                .identity(AwsCredentialsIdentity.create(key.get(ACCESS_KEY), key.get(SECRET_KEY)))
                .request(SdkHttpRequest.builder().method(SdkHttpMethod.fromValue(request.method())).uri(request.url())
                        .build())
                .payload(ContentStreamProvider.fromByteArrayUnsafe(request.body()))
                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false)).request();
        Map<String, String> headers = new HashMap<>(request.headers());
        signed.forEachHeader((name, values) -> headers.put(name, values.get(0)));
        return http.send(new CloudRequest(request.method(), request.url(), headers, request.body()), maxBytes);
    }

    static boolean isMissing(CloudReply reply) {
        return reply.status() == SC_NOT_FOUND && errorCode(reply).equals("NoSuchKey");
    }

    static ProblemException failure(CloudReply reply) {
        String code = errorCode(reply);
        if (FULL.contains(code)) {
            return reply.full();
        }
        return ERRORS.containsKey(code) ? reply.failure(ERRORS.get(code)) : reply.unexpected();
    }

    private static String errorCode(CloudReply reply) {
        return reply.body().length > MAX_ERROR_BYTES ? ""
                : Xml.parse(reply.body(), "Error").flatMap(error -> error.text("Code")).orElse("");
    }
}
