package apidrive.piece.cloud;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;
import static apidrive.piece.cloud.CloudHttp.MAX_ANSWER_BYTES;
import static apidrive.piece.cloud.CloudHttp.MAX_SHORT_ANSWER_BYTES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.hc.core5.http.HttpStatus.SC_NOT_FOUND;
import static org.apache.hc.core5.http.HttpStatus.SC_NO_CONTENT;
import static org.apache.hc.core5.http.HttpStatus.SC_OK;

import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;
import apidrive.piece.large.LargeStore;
import com.google.common.xml.XmlEscapers;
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
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration RETRY_PERIOD = Duration.ofSeconds(3);  // after that, the drive's client tries again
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
        return Xml.parse(reply.body(), "ListBucketResult").filter(_ -> reply.status() == SC_OK)
                .filter(page -> !page.texts("IsTruncated").contains("true") || next(page).isPresent())
                .orElseThrow(() -> failure(reply));
    }

    /** Returns the cursor that follows a page of {@link #list}; empty after the last. */
    static Optional<String> next(Xml page) {
        return page.text("IsTruncated").filter("true"::equals).flatMap(_ -> page.text("NextContinuationToken"));
    }

    /** Returns the page of the keys with this prefix that follows the key {@code after}. */
    Xml listAfter(String prefix, String after) {
        return answer(send(request("GET", "?list-type=2&max-keys=" + PieceNames.PAGE_SIZE + "&prefix="
                + CloudRequest.encode(prefix) + "&start-after=" + CloudRequest.encode(after)), MAX_ANSWER_BYTES),
                "ListBucketResult");
    }

    /** Stores an object or a part, and returns its ETag. S3 asks clients to repeat a request that fails. */
    String put(String path, LargeStore.Body body) {
        CloudRequest signed = sign(request("PUT", path).with("Content-Type", CloudRequest.BYTES_TYPE),
                body.bytes()::get);
        long start = System.nanoTime();
        for (Duration pause = FIRST_PAUSE; ; pause = pause.multipliedBy(2)) {
            CloudReply reply = null;
            try {
                reply = http.upload(signed, body);
                return tag(reply);
            } catch (ProblemException e) {
                boolean isRefused = e.problem() != STORE_UNAVAILABLE || reply != null && !reply.isTemporary();
                if (isRefused || System.nanoTime() - start > RETRY_PERIOD.toNanos() || !Threads.sleep(pause)) {
                    throw e;
                }
            }
        }
    }

    /** Begins a multipart upload, and returns its id. */
    String beginUpload(String key) {
        CloudReply reply = send(request("POST", key + "?uploads"), MAX_SHORT_ANSWER_BYTES);
        return answer(reply, "InitiateMultipartUploadResult").text("UploadId").orElseThrow(() -> failure(reply));
    }

    /** Joins the parts with these ETags, which are numbered from 1. An error may come with the status 200. */
    void completeUpload(String key, String upload, List<String> tags) {
        StringBuilder xml = new StringBuilder("<CompleteMultipartUpload>");
        for (int i = 0; i < tags.size(); i++) {
            xml.append("<Part><PartNumber>" + (i + 1) + "</PartNumber><ETag>"
                    + XmlEscapers.xmlContentEscaper().escape(tags.get(i)) + "</ETag></Part>");
        }
        byte[] body = xml.append("</CompleteMultipartUpload>").toString().getBytes(UTF_8);
        answer(send(request("POST", uploadPath(key, upload)).withBody("application/xml", body),
                MAX_SHORT_ANSWER_BYTES), "CompleteMultipartUploadResult");
    }

    /** Returns the ids of the unfinished multipart uploads of a key. */
    List<String> unfinishedUploads(String key) {
        Xml page = answer(send(request("GET", "?uploads&prefix=" + CloudRequest.encode(key)), MAX_ANSWER_BYTES),
                "ListMultipartUploadsResult");
        List<String> keys = page.texts("Key");
        List<String> ids = page.texts("UploadId");
        return IntStream.range(0, Math.min(keys.size(), ids.size())).filter(i -> keys.get(i).equals(key))
                .mapToObj(ids::get).toList();
    }

    /** Deletes the parts of an upload. An unknown upload is not an error. */
    void abortUpload(String key, String upload) {
        CloudReply reply = send(request("DELETE", uploadPath(key, upload)), MAX_SHORT_ANSWER_BYTES);
        if (reply.status() != SC_NO_CONTENT && !errorCode(reply).equals("NoSuchUpload")) {
            throw failure(reply);
        }
    }

    static String uploadPath(String key, String upload) {
        return key + "?uploadId=" + CloudRequest.encode(upload);
    }

    CloudHttp.Download download(CloudRequest request) {
        return http.download(sign(request, InputStream::nullInputStream));
    }

    CloudReply send(CloudRequest request, int maxBytes) {
        return http.send(sign(request, ContentStreamProvider.fromByteArrayUnsafe(request.body())), maxBytes);
    }

    /** The signature covers the SHA-256 of the body, so the server refuses bytes that have changed on their way. */
    private CloudRequest sign(CloudRequest request, ContentStreamProvider body) {
        Map<String, String> key = secrets.get();
        SdkHttpRequest signed = SIGNER.sign(signing -> signing
                .identity(AwsCredentialsIdentity.create(key.get(ACCESS_KEY), key.get(SECRET_KEY)))
                .request(SdkHttpRequest.builder().method(SdkHttpMethod.fromValue(request.method())).uri(request.url())
                        .build())
                .payload(body)
                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                .putProperty(AwsV4HttpSigner.REGION_NAME, region)
                .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false)).request();
        Map<String, String> headers = new HashMap<>(request.headers());
        signed.forEachHeader((name, values) -> headers.put(name, values.get(0)));
        return new CloudRequest(request.method(), request.url(), headers, request.body());
    }

    private static Xml answer(CloudReply reply, String root) {
        return Xml.parse(reply.body(), root).filter(_ -> reply.status() == SC_OK).orElseThrow(() -> failure(reply));
    }

    private static String tag(CloudReply reply) {
        return reply.header("ETag").filter(_ -> reply.status() == SC_OK).orElseThrow(() -> failure(reply));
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
