package apidrive.api.s3;

import static apidrive.common.problem.Problem.MALFORMED;
import static jakarta.servlet.http.HttpServletResponse.SC_CREATED;
import static jakarta.servlet.http.HttpServletResponse.SC_NO_CONTENT;
import static jakarta.servlet.http.HttpServletResponse.SC_SEE_OTHER;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.request.PostPolicy;
import apidrive.api.s3.request.RequestHead;
import apidrive.api.s3.request.S3Request;
import apidrive.api.s3.request.Signatures;
import apidrive.api.s3.request.VerifiedBody;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.BulkInput;
import apidrive.common.xml.XmlElement;
import apidrive.directory.people.credential.AccessKeys;
import apidrive.http.Answer;
import apidrive.http.form.FilePart;
import apidrive.http.form.Form;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/**
 * A POST form, presigned or anonymous. Any signature and policy are checked before its file is streamed. Fields after
 * the file are ignored, as at AWS.
 *
 * @param fields by their names in lower case
 */
record PostForm(Map<String, String> fields, S3Request request) {
    private static final int MAX_UNAUTHENTICATED_BYTES = 64 * 1024;
    /** Any other text is ignored. With the key, the URL must fit into the headers of an answer. */
    private static final Pattern REDIRECT = Pattern.compile("https?://\\p{Graph}{1,8000}");
    /** The fields that are headers of a PUT. */
    private static final Pattern HEADERS = Pattern.compile("cache-control|expires|content-(type|disposition|encoding"
            + "|language|md5)|x-amz-(meta-|checksum-|storage-class|server-side-|object-lock-|website-|tagging).*");

    static boolean isForm(RequestHead head) {
        return head.method().equals("POST") && head.key().isEmpty()
                && LowerCase.of(head.header("content-type").orElse("")).startsWith("multipart/form-data");
    }

    /** Reads the form up to its file, and authenticates it. */
    static PostForm read(RequestHead head, InputStream in, Signatures signatures, Instant now) throws IOException {
        SizeLimit body = new SizeLimit(in, 0, MAX_UNAUTHENTICATED_BYTES);
        Form form = Form.readUpToPartNamedFile(head.headers().get("content-type"), body);
        FilePart file = form.file().orElseThrow(() -> MALFORMED.because("the form has no file"));
        Map<String, String> fields = new HashMap<>();
        form.document().members().forEach((name, text) -> fields.put(LowerCase.of(name), text.toString()));
        Optional<AccessKeys.Key> signer = signatures.checkForm(fields);
        String key = fields.getOrDefault("key", "")
                .replaceFirst("\\$\\{filename}", Matcher.quoteReplacement(file.fileName().orElse("")));
        if (key.isEmpty()) {
            throw MALFORMED.because("the form needs a key before its file");
        }
        fields.put("key", key);
        fields.put("bucket", head.bucket());
        InputStream bytes = file.bytes();
        if (signer.isPresent()) {
            PostPolicy policy = PostPolicy.parse(fields.get("policy"));
            policy.check(fields, now);
            bytes = new SizeLimit(bytes, policy.minBytes(), policy.maxBytes());
        }
        body.max = Long.MAX_VALUE;
        Map<String, String> headers = headers(fields);
        return new PostForm(fields, new S3Request(signer, "PUT", head.bucket(), key, headers, Map.of(),
                VerifiedBody.of(bytes, headers, Optional.empty())));
    }

    /** Changes the answer to the PUT into the answer that the form asks for. */
    Answer answer(Answer ofPut) {
        String tag = ofPut.header("ETag").orElseThrow();
        String redirect = fields.getOrDefault("success_action_redirect", "");
        if (REDIRECT.matcher(redirect).matches()) {
            return ofPut.status(SC_SEE_OTHER).with("Location", redirect + (redirect.contains("?") ? "&" : "?")
                    + "bucket=" + request.bucket() + "&key=" + SdkHttpUtils.urlEncode(request.key()) + "&etag="
                    + SdkHttpUtils.urlEncode(tag));
        }
        return switch (fields.getOrDefault("success_action_status", "")) {
            case "200" -> ofPut;
            case "201" -> ofPut.status(SC_CREATED).body(XmlElement.MEDIA_TYPE, XmlElement.of("PostResponse")
                    .add("Bucket", request.bucket()).add("Key", request.key()).add("ETag", tag).toDocument());
            default -> ofPut.status(SC_NO_CONTENT);
        };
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
                throw S3Error.ENTITY_TOO_LARGE.because("The limit is " + max + " bytes.");
            }
            if (count < 0 && position < min) {
                throw S3Error.ENTITY_TOO_SMALL.because("The minimum is " + min + " bytes.");
            }
            return count;
        }
    }
}
