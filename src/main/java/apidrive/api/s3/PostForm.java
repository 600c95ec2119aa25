package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.api.s3.request.RequestHead;
import apidrive.api.s3.request.S3Request;
import apidrive.api.s3.request.Signatures;
import apidrive.api.s3.request.VerifiedBody;
import apidrive.common.wire.BulkInput;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.account.Identity;
import apidrive.http.form.FilePart;
import apidrive.http.form.Form;
import jakarta.servlet.http.HttpServletResponse;
import org.gaul.s3proxy.S3ErrorCode;
import org.gaul.s3proxy.S3ProxyException;
import org.gaul.s3proxy.auth.PostPolicy;
import software.amazon.awssdk.utils.http.SdkHttpUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A presigned POST. Its signature and policy are checked before its file is streamed; S3Proxy would first read the
 * whole form into memory. Fields after the file are ignored, as at AWS.
 *
 * @param fields by their names in lower case
 */
record PostForm(Map<String, String> fields, S3Request request) {
    private static final int MAX_UNAUTHENTICATED_BYTES = 64 * 1024;
    private static final int MAX_NAME_LENGTH = 128;  // in the policy; far more than the name of any field needs
    /** The fields that are headers of a PUT. */
    private static final Pattern HEADERS = Pattern.compile("cache-control|expires|content-(type|disposition|encoding"
            + "|language|md5)|x-amz-(meta-|checksum-|storage-class|server-side-|object-lock-|website-|tagging).*");

    static boolean isForm(RequestHead head) {
        return head.method().equals("POST") && head.key().isEmpty()
                && head.header("content-type").orElse("").toLowerCase(Locale.ROOT).startsWith("multipart/form-data");
    }

    /** Reads the form up to its file, and authenticates it. */
    static PostForm read(RequestHead head, InputStream in, Signatures signatures) throws IOException {
        SizeLimit body = new SizeLimit(in, 0, MAX_UNAUTHENTICATED_BYTES);
        Form form = Form.readUpToPartNamedFile(head.headers().get("content-type"), body);
        FilePart file = form.file().orElseThrow(() -> MALFORMED.because("the form has no file"));
        Map<String, String> fields = new HashMap<>();
        form.document().members().forEach((name, text) -> fields.put(name.toLowerCase(Locale.ROOT), text.toString()));
        Identity identity = signatures.checkForm(fields);
        String key = fields.getOrDefault("key", "")
                .replaceFirst("\\$\\{filename}", Matcher.quoteReplacement(file.fileName().orElse("")));
        if (key.isEmpty()) {
            throw MALFORMED.because("the form needs a key before its file");
        }
        fields.put("key", key);
        fields.put("bucket", head.bucket());
        InputStream bytes = applyPolicy(fields, file.bytes());
        body.max = Long.MAX_VALUE;
        Map<String, String> headers = headers(fields);
        return new PostForm(fields, new S3Request(identity, "PUT", head.bucket(), key, headers, Map.of(),
                VerifiedBody.of(bytes, headers, Optional.empty())));
    }

    /** Changes the answer to the PUT into the answer that the form asks for. */
    void answer(HandlerResponse response) {
        String tag = response.getHeader("ETag");
        String redirect = fields.getOrDefault("success_action_redirect", "");
        String status = fields.getOrDefault("success_action_status", "");
        if (redirect.matches("https?://\\p{Graph}+")) {
            response.setStatus(HttpServletResponse.SC_SEE_OTHER);
            response.setHeader("Location", redirect + (redirect.contains("?") ? "&" : "?") + "bucket="
                    + request.bucket() + "&key=" + SdkHttpUtils.urlEncode(request.key()) + "&etag="
                    + SdkHttpUtils.urlEncode(tag));
        } else if (status.equals("201")) {
            response.setStatus(HttpServletResponse.SC_CREATED);
            response.setContentType(ErrorAnswers.XML);
            response.getWriter().write(ErrorAnswers.document("PostResponse",
                    new TreeMap<>(Map.of("Bucket", request.bucket(), "Key", request.key(), "ETag", tag))));
        } else if (!status.equals("200")) {
            response.setStatus(HttpServletResponse.SC_NO_CONTENT);
        }
    }

    /** Checks the expiry and the conditions now; the returned stream checks the size of the file. */
    private static InputStream applyPolicy(Map<String, String> fields, InputStream file) {
        Document sent = Format.readSmallJson(decode(fields.get("policy")));
        requireShortNames(sent);
        byte[] json = Format.JSON.write(sent);  // without repeated members, which the check has not seen
        PostPolicy policy = PostPolicy.parse(Base64.getEncoder().encode(json));
        long min = 0;
        long max = Long.MAX_VALUE;
        for (JsonNode one : JsonMapper.shared().readTree(json).get("conditions")) {
            if (one.isArray() && one.get(0).asString().equalsIgnoreCase("content-length-range")) {
                min = Math.max(min, one.get(1).asLong());
                max = Math.min(max, one.get(2).asLong());
            }
        }
        policy.evaluate(fields, min);
        return new SizeLimit(file, min, max);
    }

    private static byte[] decode(String policy) {
        try {
            return Base64.getMimeDecoder().decode(policy);
        } catch (IllegalArgumentException e) {
            throw MALFORMED.because("the policy is not in base64", e);
        }
    }

    /** The shared JSON parsers keep the last 6,000 names that they have read, so long ones could fill the heap. */
    private static void requireShortNames(Object value) {
        if (value instanceof List<?> items) {
            items.forEach(PostForm::requireShortNames);
        } else if (value instanceof Document object) {
            if (object.members().keySet().stream().anyMatch(name -> name.length() > MAX_NAME_LENGTH)) {
                throw MALFORMED.because("a name in the policy has more than " + MAX_NAME_LENGTH + " characters");
            }
            object.members().values().forEach(PostForm::requireShortNames);
        }
    }

    private static Map<String, String> headers(Map<String, String> fields) {
        Map<String, String> headers = new HashMap<>(Map.of("x-amz-acl", fields.getOrDefault("acl", "private")));
        fields.keySet().stream().filter(HEADERS.asMatchPredicate())
                .forEach(name -> headers.put(name, RequestHead.headerValue(name, fields.get(name))));
        if (fields.containsKey("tagging")) {
            headers.put("x-amz-tagging", Tagging.ofXml(fields.get("tagging").getBytes(UTF_8)).entrySet().stream()
                    .map(tag -> SdkHttpUtils.urlEncode(tag.getKey()) + "=" + SdkHttpUtils.urlEncode(tag.getValue()))
                    .collect(Collectors.joining("&")));
        }
        return headers;
    }

    /** Throws as soon as a stream is too long, or at its end if it is too short. */
    private static final class SizeLimit extends BulkInput {
        private final InputStream in;
        private final long min;
        private long max;
        private long position;

        SizeLimit(InputStream in, long min, long max) {
            this.in = in;
            this.min = min;
            this.max = max;
        }

        @Override
        protected int readSome(byte[] into, int offset, int length) throws IOException {
            int count = in.read(into, offset, length);
            position += Math.max(count, 0);
            if (position > max) {
                throw new S3ProxyException(S3ErrorCode.ENTITY_TOO_LARGE, "The limit is " + max + " bytes.");
            }
            if (count < 0 && position < min) {
                throw new S3ProxyException(S3ErrorCode.ENTITY_TOO_SMALL, "The minimum is " + min + " bytes.");
            }
            return count;
        }
    }
}
