package apidrive.api.s3.request;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.common.wire.Digest;
import apidrive.directory.people.credential.AccessKeys;
import apidrive.http.form.Form;
import com.google.common.hash.Hashing;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/** Checks the AWS Signature Version 4 of one request, and then those of its chunks, in order. Not thread-safe. */
public final class SignatureV4 {
    static final String ALGORITHM = "AWS4-HMAC-SHA256";
    public static final String PAYLOAD_HEADER = "x-amz-content-sha256";
    static final String UNSIGNED_PAYLOAD = "UNSIGNED-PAYLOAD";
    private static final Set<String> HARMLESS_HEADERS =
            Set.of("connection", "date", "expect", "host", "origin", "te", "transfer-encoding");
    private static final Pattern CREDENTIAL = Pattern.compile("([^/]*)/(\\d{8}/[^/]*/(\\w+)/aws4_request)");
    private static final Pattern SPACES = Pattern.compile("[ \t]+");
    private static final String EMPTY_SHA256 = sha256("");

    private final AccessKeys.Key key;
    private final String scope;
    private final String time;
    private final byte[] signingKey;
    private String previous;

    /** {@code time} is like {@code 20260131T235959Z}. Any region is accepted; {@code service} is s3 or sts. */
    SignatureV4(String credential, String time, String service, Function<String, AccessKeys.Key> keys) {
        Matcher parts = CREDENTIAL.matcher(credential);
        if (!parts.matches() || !time.startsWith(parts.group(2).split("/")[0]) || !parts.group(3).equals(service)) {
            throw MALFORMED.because(
                    "the credential must be KEY/DATE/REGION/" + service + "/aws4_request, with the request's date");
        }
        this.key = keys.apply(parts.group(1));
        this.scope = parts.group(2);
        this.time = time;
        byte[] derived = ("AWS4" + key.secret()).getBytes(UTF_8);
        for (String part : scope.split("/")) {
            derived = Hashing.hmacSha256(derived).hashString(part, UTF_8).asBytes();
        }
        this.signingKey = derived;
    }

    AccessKeys.Key key() {
        return key;
    }

    /** Checks the signature against {@code payload}, the declared digest of the body; reads none of the body. */
    void checkRequest(RequestHead head, String signedHeaders, String payload, String signature) {
        List<String> names = List.of(signedHeaders.split(";"));
        requireSigned(head, names);
        String headers = names.stream().distinct()
                .map(name -> name + ":" + SPACES.matcher(head.header(name).orElse("").trim()).replaceAll(" ") + "\n")
                .collect(Collectors.joining());
        // The AWS SDK for Java signs two slashes in a key as they are, but then encodes the second one.
        String path = head.address().path().replace("/%2F", "//");
        String canonical = String.join("\n", head.method(), head.address().prefix() + path,
                canonicalQuery(head), headers, signedHeaders, payload);
        String text = String.join("\n", ALGORITHM, time, scope, sha256(canonical));
        // A script must not get a cookie, or a header that a proxy added, by naming it as signed.
        boolean canShow = names.stream().allMatch(name -> name.startsWith(RequestHead.AMZ)
                || name.startsWith("amz-") || name.startsWith("content-") || HARMLESS_HEADERS.contains(name));
        SignatureMismatch.check(sign(text), signature,
                canShow ? Map.of("StringToSign", text, "CanonicalRequest", canonical) : Map.of("StringToSign", text));
        previous = signature;
    }

    void checkChunk(byte[] sha256, String signature) {
        checkText(String.join("\n", ALGORITHM + "-PAYLOAD", time, scope, previous, EMPTY_SHA256,
                HexFormat.of().formatHex(sha256)), signature);
    }

    void checkTrailer(String line, String signature) {
        checkText(String.join("\n", ALGORITHM + "-TRAILER", time, scope, previous, sha256(line + "\n")), signature);
    }

    void checkText(String text, String signature) {
        SignatureMismatch.check(sign(text), signature, Map.of("StringToSign", text));
        previous = signature;
    }

    /**
     * Without this check, adding {@code x-amz-copy-source} to a presigned PUT would copy any of the signer's files.
     */
    private static void requireSigned(RequestHead head, List<String> signed) {
        for (String name : head.headers().keySet()) {
            boolean isNeeded = name.equals("host") || name.startsWith(RequestHead.AMZ) && !name.equals(PAYLOAD_HEADER);
            if (isNeeded && !signed.contains(name)) {
                throw FORBIDDEN.because("the header " + name + " is not signed");
            }
        }
    }

    /**
     * The values of a repeated parameter keep their order, as in MinIO, because the last one counts. Amazon's SDKs
     * sort them, but no operation of Amazon repeats a parameter.
     */
    private static String canonicalQuery(RequestHead head) {
        return Form.pairs(head.query()).stream().filter(pair -> !pair.getKey().equals("X-Amz-Signature"))
                .map(pair -> Map.entry(SdkHttpUtils.urlEncode(pair.getKey()), SdkHttpUtils.urlEncode(pair.getValue())))
                .sorted(Map.Entry.comparingByKey())
                .map(pair -> pair.getKey() + "=" + pair.getValue()).collect(Collectors.joining("&"));
    }

    private String sign(String text) {
        return Hashing.hmacSha256(signingKey).hashString(text, UTF_8).toString();
    }

    private static String sha256(String bytes) {
        return Digest.of(bytes.getBytes(ISO_8859_1)).toString();
    }
}
