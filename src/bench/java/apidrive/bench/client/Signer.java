package apidrive.bench.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;

/** Signs S3 requests with AWS Signature Version 4, for far less CPU time than an SDK takes. Thread-safe. */
public final class Signer {
    public static final String REGION = "us-east-1";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final String SIGNED_HEADERS = "host;x-amz-content-sha256;x-amz-date";

    /** What all signatures of one second share. */
    private record Second(long number, String time, String scope, HashFunction mac) {
    }

    private final String key;
    private final String secret;
    private volatile Second last;

    public Signer(String key, String secret) {
        this.key = key;
        this.secret = secret;
    }

    public String key() {
        return key;
    }

    public String secret() {
        return secret;
    }

    /**
     * Returns the headers that authenticate a request. A query in {@code target} must be sorted and encoded.
     * {@code payload} is the body's SHA-256 in hexadecimal, or {@code UNSIGNED-PAYLOAD}.
     */
    public Map<String, String> headers(String method, String host, String target, String payload) {
        Second now = now();
        String pathAndQuery = target.contains("?") ? target.replace('?', '\n') : target + "\n";
        String canonical = String.join("\n", method, pathAndQuery, "host:" + host, "x-amz-content-sha256:" + payload,
                "x-amz-date:" + now.time(), "", SIGNED_HEADERS, payload);
        String toSign = String.join("\n", "AWS4-HMAC-SHA256", now.time(), now.scope(),
                Hashing.sha256().hashString(canonical, US_ASCII).toString());
        return Map.of("x-amz-date", now.time(), "x-amz-content-sha256", payload, "Authorization",
                "AWS4-HMAC-SHA256 Credential=" + key + "/" + now.scope() + ", SignedHeaders=" + SIGNED_HEADERS
                        + ", Signature=" + now.mac().hashString(toSign, US_ASCII));
    }

    private Second now() {
        Instant now = Instant.now();
        Second second = last;
        if (second == null || second.number() != now.getEpochSecond()) {
            String time = TIME.format(now);
            String scope = time.split("T")[0] + "/" + REGION + "/s3/aws4_request";
            byte[] signingKey = ("AWS4" + secret).getBytes(US_ASCII);
            for (String part : scope.split("/")) {
                signingKey = Hashing.hmacSha256(signingKey).hashString(part, US_ASCII).asBytes();
            }
            second = new Second(now.getEpochSecond(), time, scope, Hashing.hmacSha256(signingKey));
            last = second;
        }
        return second;
    }
}
