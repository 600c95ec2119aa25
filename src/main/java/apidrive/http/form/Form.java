package apidrive.http.form;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.http.Bodies;
import apidrive.http.ProblemAnswers;
import apidrive.http.UploadRequest;
import jakarta.servlet.http.HttpServletRequest;

/** The fields of a request's body, and at most one file. Not thread-safe. */
public final class Form {
    private static final int MAX_PAIRS = 1_000;  // a short field takes 30 times its size in memory

    private final Document fields;
    private final Optional<FilePart> file;

    private Form(Document fields, Optional<FilePart> file) {
        this.fields = fields;
        this.file = file;
    }

    /**
     * Reads a JSON, URL-encoded or multipart body, up to its file. Fields after the file appear once its bytes have
     * been read to the end. Throws MALFORMED, UNSUPPORTED_MEDIA_TYPE, and TOO_LARGE above 64 KiB of fields.
     */
    public static Form read(HttpServletRequest request) {
        UploadRequest.requireUnencoded(request);
        try {
            return read(String.valueOf(request.getHeader("Content-Type")), request.getInputStream());
        } catch (IOException e) {
            throw MALFORMED.because("the body is incomplete", e);
        }
    }

    static Form read(String contentType, InputStream body) throws IOException {
        String type = LowerCase.of(contentType);
        if (type.startsWith("multipart/")) {
            Document fields = new Document();
            return new Form(fields, MultipartReader.read(contentType, body, fields));
        }
        byte[] bytes = Bodies.read(body, -1, MultipartReader.MAX_FIELD_BYTES);
        return type.startsWith(Format.JSON_TYPE) && bytes.length > 0
                ? new Form(Format.readSmallJson(bytes), Optional.empty()) : urlEncoded(new String(bytes, UTF_8));
    }

    /** Reads a multipart body up to the part named {@code file}. Other parts are fields, even with a file name. */
    public static Form readUpToPartNamedFile(String contentType, InputStream body) throws IOException {
        Document fields = new Document();
        return new Form(fields, MultipartReader.readStandard(contentType, body, fields, false));
    }

    /** Reads the header and the bytes of up to 100 parts. Throws MALFORMED, UNSUPPORTED_MEDIA_TYPE and TOO_LARGE. */
    public static <T> List<T> readParts(HttpServletRequest request, int maxBytes, BiFunction<Document, byte[], T> part)
            throws IOException {
        String type = String.valueOf(request.getHeader("Content-Type"));
        if (!LowerCase.of(type).startsWith("multipart/")) {
            throw ProblemAnswers.wrongType(request);
        }
        return MultipartReader.readAll(type, Bodies.read(request.getInputStream(), -1, maxBytes), part);
    }

    /** Reads the query of the URL. Unlike {@code getParameter}, this leaves the body unread. Throws MALFORMED. */
    public static Form query(HttpServletRequest request) {
        return urlEncoded(Optional.ofNullable(request.getQueryString()).orElse(""));
    }

    /** Returns a field; numbers and booleans of JSON as text. Throws MALFORMED for other values, and for U+0000. */
    public Optional<String> text(String name) {
        return fields.get(name).map(value -> {
            if (value instanceof Document || value instanceof List || value.toString().indexOf('\0') >= 0) {
                throw MALFORMED.because(name + " must be text");
            }
            return value.toString();
        });
    }

    /** All fields that have been read so far. */
    public Document document() {
        return fields;
    }

    public Optional<FilePart> file() {
        return file;
    }

    private static Form urlEncoded(String text) {
        Document fields = new Document();
        pairs(text).forEach(pair -> fields.with(pair.getKey(), pair.getValue()));
        return new Form(fields, Optional.empty());
    }

    /** Returns the decoded names and values of a query in their order, also repeated ones. Throws MALFORMED. */
    public static List<Map.Entry<String, String>> pairs(String text) {
        String[] pairs = text.split("&", MAX_PAIRS + 1);
        if (pairs.length > MAX_PAIRS) {
            throw MALFORMED.because("a form or query has at most " + MAX_PAIRS + " fields");
        }
        return Stream.of(pairs).filter(pair -> !pair.isEmpty()).map(pair -> pair.split("=", 2))
                .map(pair -> Map.entry(decode(pair[0]), pair.length < 2 ? "" : decode(pair[1]))).toList();
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException e) {
            throw MALFORMED.because("a percent sign is not followed by two hexadecimal digits", e);
        }
    }
}
