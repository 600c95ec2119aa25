package apidrive.piece.cloud;

import static apidrive.piece.cloud.CloudHttp.MAX_ANSWER_BYTES;
import static apidrive.piece.cloud.CloudHttp.MAX_SHORT_ANSWER_BYTES;
import static org.apache.hc.core5.http.HttpStatus.SC_NOT_FOUND;
import static org.apache.hc.core5.http.HttpStatus.SC_NO_CONTENT;
import static org.apache.hc.core5.http.HttpStatus.SC_OK;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

import apidrive.common.problem.ProblemException;
import apidrive.directory.store.StoreAddress;
import apidrive.directory.store.StoreUsage;
import apidrive.piece.ByteStore;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** Stores each piece as the object {@code apidrive-STORE/KEY} of an S3 bucket. Signs with Signature Version 4. */
final class S3Store implements ByteStore {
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
    private final String prefix;

    S3Store(CloudHttp http, StoreAddress address, Supplier<Map<String, String>> secrets) {
        Map<String, String> settings = address.settings();
        this.http = http;
        this.secrets = secrets;
        this.bucketUrl = settings.get(URL) + (settings.containsKey(BUCKET) ? "/" + settings.get(BUCKET) : "");
        this.region = settings.get(REGION);
        this.prefix = PieceNames.folder(address.id()) + "/";
    }

    @Override
    public void put(UUID key, byte[] data) {
        CloudReply reply = send(object("PUT", key).withBody(CloudRequest.BYTES_TYPE, data), MAX_SHORT_ANSWER_BYTES);
        if (reply.status() != SC_OK || reply.header("ETag").isEmpty() || reply.body().length > 0) {
            throw failure(reply);
        }
    }

    @Override
    public Optional<byte[]> get(UUID key) {
        CloudReply reply = send(object("GET", key), MAX_ANSWER_BYTES);
        if (isMissing(reply)) {
            return Optional.empty();
        }
        if (reply.status() != SC_OK || reply.header("ETag").isEmpty()) {
            throw failure(reply);
        }
        return Optional.of(reply.piece());
    }

    @Override
    public void delete(UUID key) {
        CloudReply reply = send(object("DELETE", key), MAX_SHORT_ANSWER_BYTES);
        if (reply.status() != SC_NO_CONTENT && !isMissing(reply)) {
            throw failure(reply);
        }
    }

    @Override
    public boolean list(Consumer<List<UUID>> pages) {
        PieceNames.list(cursor -> page(cursor, PieceNames.PAGE_SIZE, MAX_ANSWER_BYTES), pages);
        return true;
    }

    /** S3 reports neither capacity nor use, so this only checks that the bucket can be listed. */
    @Override
    public StoreUsage usage() {
        page(Optional.empty(), 1, MAX_SHORT_ANSWER_BYTES);
        return new StoreUsage(Optional.empty(), 0);
    }

    private PieceNames.Page page(Optional<String> cursor, int size, int maxBytes) {
        CloudReply reply = send(CloudRequest.of("GET", bucketUrl + "/?list-type=2&max-keys=" + size + "&prefix="
                + CloudRequest.encode(prefix)
                + cursor.map(token -> "&continuation-token=" + CloudRequest.encode(token)).orElse("")), maxBytes);
        Xml result = Xml.parse(reply.body(), "ListBucketResult").filter(any -> reply.status() == SC_OK)
                .orElseThrow(() -> failure(reply));
        List<String> names = result.texts("Key").stream().filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length())).toList();
        return new PieceNames.Page(names, result.text("IsTruncated").filter("true"::equals)
                .map(any -> result.text("NextContinuationToken").orElseThrow(reply::unexpected)));
    }

    private CloudRequest object(String method, UUID key) {
        return CloudRequest.of(method, bucketUrl + "/" + prefix + key);
    }

    private CloudReply send(CloudRequest request, int maxBytes) {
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

    private static boolean isMissing(CloudReply reply) {
        return reply.status() == SC_NOT_FOUND && errorCode(reply).equals("NoSuchKey");
    }

    private static ProblemException failure(CloudReply reply) {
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
