package apidrive.api.s3.request;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.wire.HeaderText;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.people.credential.AccessKeys;
import com.google.common.hash.Hashing;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/** Checks AWS Signature Version 2, with which boto3 and s3cmd still presign by default. */
final class SignatureV2 {
    /** The parameters that are signed, besides those that choose the operation. */
    private static final Pattern SIGNED =
            Pattern.compile("logging|partNumber|requestPayment|response-.*|versionId|website");

    private SignatureV2() {
    }

    /** {@code time} is the parameter Expires, or the header Date. */
    static void checkRequest(AccessKeys.Key key, RequestHead head, String time, String signature) {
        String headers = head.allHeaders().entrySet().stream().filter(one -> one.getKey().startsWith(RequestHead.AMZ))
                .map(one -> one.getKey() + ":" + HeaderText.decode(one.getValue()).trim() + "\n")
                .collect(Collectors.joining());
        String query = new TreeMap<>(head.parameters()).entrySet().stream()
                .filter(one -> isSigned(one.getKey())).map(one -> parameter(one.getKey(), one.getValue()))
                .collect(Collectors.joining("&"));
        String start = String.join("\n", head.method(), head.header("content-md5").orElse(""),
                head.header("content-type").orElse(""), time, headers);
        S3Address address = head.address();
        String resource = address.resource();
        String whole = address.prefix() + (address.bucket().isPresent() ? resource : address.path());
        // Clients differ in whether they sign the path of the endpoint, and a slash after a bucket.
        List<String> texts = Stream.of(whole, resource,
                        head.key().isEmpty() ? "/" + SdkHttpUtils.urlEncode(head.bucket()) + "/" : resource)
                .map(path -> start + path + (query.isEmpty() ? "" : "?" + query)).toList();
        checkText(key, texts.stream().filter(text -> Secret.areEqual(sign(key, text), signature)).findFirst()
                .orElse(texts.get(0)), signature);
    }

    static void checkText(AccessKeys.Key key, String text, String signature) {
        SignatureMismatch.check(sign(key, text), signature, Map.of("StringToSign", text));
    }

    private static boolean isSigned(String name) {
        return Operation.SUBRESOURCES.contains(name) || SIGNED.matcher(name).matches();
    }

    /**
     * Returns the signed text of a parameter. That text is not encoded, so a client could hide {@code versionId} in
     * the parameter before it, and get the latest version with the same signature. Throws FORBIDDEN for this.
     */
    private static String parameter(String name, String value) {
        if (name.contains("&") || name.contains("=")
                || Stream.of(value.split("&")).skip(1).anyMatch(rest -> isSigned(rest.split("=", 2)[0]))) {
            throw FORBIDDEN.because("a parameter contains another one; use signature version 4");
        }
        return value.isEmpty() ? name : name + "=" + value;
    }

    private static String sign(AccessKeys.Key key, String text) {
        return Base64.getEncoder()
                .encodeToString(Hashing.hmacSha1(key.secret().getBytes(UTF_8)).hashString(text, UTF_8).asBytes());
    }
}
