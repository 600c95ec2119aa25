package apidrive.http;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.UNSUPPORTED_MEDIA_TYPE;

import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.tree.Label;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Disposition;
import apidrive.common.wire.HeaderText;
import apidrive.object.write.UploadPreconditions;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;

/**
 * The parsed headers of a request that stores an object.
 *
 * @param length the Content-Length; -1 if unknown
 */
public record UploadRequest(Label label, UploadPreconditions condition, long length) {
    public static final String REPR_DIGEST = "Repr-Digest";
    private static final List<String> DIGESTS = List.of(REPR_DIGEST, "Content-Digest");
    private static final Pattern SHA256 = Pattern.compile("sha-256=:([A-Za-z0-9+/=]+):");
    private static final int MAX_TAGS = 8;  // the node asks all its peers for each
    private static final Pattern TAG = Pattern.compile("(?:W/)?\"([0-9A-Fa-f]{64})\"");

    /** Parses a request; {@code name} is from the query, or null. Throws MALFORMED, UNSUPPORTED_MEDIA_TYPE. */
    public static UploadRequest of(HttpServletRequest request, String name) {
        Optional<String> fileName = Optional.ofNullable(name)
                .or(() -> Optional.ofNullable(request.getHeader(HttpHeaders.CONTENT_DISPOSITION))
                        .map(HeaderText::decode).flatMap(Disposition::fileName));
        Label label = Label.of(request.getHeader(HttpHeaders.CONTENT_TYPE), fileName.orElse(null));
        requireWhole(request, label);
        return new UploadRequest(withHeaders(label, request), condition(request), request.getContentLengthLong());
    }

    /** Adds the request's headers that are stored with its body, in every protocol. Throws MALFORMED. */
    public static Label withHeaders(Label label, HttpServletRequest request) {
        List<String> encodings = Collections.list(request.getHeaders(Label.CONTENT_ENCODING));
        return label.withContentEncoding(String.join(", ", encodings));
    }

    /** Refuses a Content-Encoding where it cannot be stored: on a chunk, a form or a part of a file. */
    public static void requireUnencoded(HttpServletRequest request) {
        if (withHeaders(Label.NONE, request).contentEncoding().isPresent()) {
            throw UNSUPPORTED_MEDIA_TYPE.because("only a whole file or object can have a Content-Encoding")
                    .with("Accept-Encoding", "identity");
        }
    }

    /** Refuses a body that is not the object: a part of it, or a posted form that contains it. */
    private static void requireWhole(HttpServletRequest request, Label label) {
        if (request.getMethod().equals("POST") && label.plainType().equals(MediaType.MULTIPART_FORM_DATA)) {
            throw UNSUPPORTED_MEDIA_TYPE.because("an object is stored as it is; send its raw bytes, not a form");
        }
        if (request.getHeader("Content-Range") != null) {
            throw MALFORMED.because("an object is stored whole; use /api/drive/upload to send it in parts");
        }
    }

    private static UploadPreconditions condition(HttpServletRequest request) {
        Optional<Digest> expected = DIGESTS.stream().map(request::getHeader).filter(Objects::nonNull)
                .flatMap(field -> matches(SHA256, field)).map(found -> sha256(found.group(1))).findFirst();
        String ifNoneMatch = Optional.ofNullable(request.getHeader(HttpHeaders.IF_NONE_MATCH)).orElse("");
        List<Digest> tags = matches(TAG, ifNoneMatch).flatMap(tag -> Digest.parse(tag.group(1)).stream()).toList();
        if (tags.size() > MAX_TAGS) {
            throw MALFORMED.because("If-None-Match has at most " + MAX_TAGS + " hashes in an upload");
        }
        return new UploadPreconditions(expected, Optional.empty(), Optional.empty(), ifNoneMatch.strip().equals("*"),
                tags);
    }

    private static Stream<MatchResult> matches(Pattern pattern, String field) {
        return pattern.matcher(field).results();
    }

    private static Digest sha256(String base64) {
        try {
            byte[] bytes = Base64.getDecoder().decode(base64);
            if (bytes.length == Digest.BYTES) {
                return Digest.ofBytes(bytes);
            }
        } catch (IllegalArgumentException e) {
            throw MALFORMED.because("the digest that was sent is not in base64", e);
        }
        throw MALFORMED.because("the digest that was sent is not a SHA-256");
    }
}
