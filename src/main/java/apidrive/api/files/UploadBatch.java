package apidrive.api.files;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Pattern;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.http.Answer;
import apidrive.http.ContentNegotiation;
import apidrive.http.LazyBody;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestScope;
import apidrive.http.form.Form;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;

/**
 * Unpacks many small files from one request, because a browser spends more time on a request than the node on a file.
 * Each part of the multipart body goes to the route as a PUT of its own, and so succeeds or fails by the same rules.
 */
final class UploadBatch {
    private static final int MAX_BYTES = 768 << 10;  // are read at once, and fit twice into a place of the gate
    private static final String PATH = "Content-Location";  // RFC 2557 §4.2

    /** The route that has received the batch. */
    @FunctionalInterface
    interface Route {
        Answer answer(HttpServletRequest put) throws IOException;
    }

    private UploadBatch() {
    }

    /** Answers with the status and body of each PUT. Stores nothing if it throws MALFORMED or TOO_LARGE. */
    static Answer answer(FileRequest request, Route route) throws IOException {
        HttpServletRequest http = request.http();
        if (!http.getRequestURI().endsWith("/") || request.has("id")) {
            throw MALFORMED.because("a batch needs the path of a folder, which ends with a slash");
        }
        request.allowOnly("batch");
        RequestScope.admission(http).beginTransfer(http.getContentLengthLong());
        List<Put> puts = Form.readParts(http, MAX_BYTES, (header, bytes) -> new Put(http, header, bytes));
        Format format = Format.ofMediaType(ContentNegotiation.type(http)).orElse(Format.JSON);
        List<Document> results = new ArrayList<>();
        for (Put put : puts) {
            RequestScope.admission(http).requireNotCancelled();
            Answer answer;
            try {
                answer = route.answer(put);
            } catch (ProblemException e) {
                if (!e.problem().isRefusal()) {
                    throw e;  // each of the next files would wait for the same timeout
                }
                answer = ProblemAnswers.of(e, put);
            }
            Document body = format.readDocument(answer.body());
            results.add(new Document().with("Status", answer.status()).with("Body", body));
        }
        return request.answer(new Document().with("Results", results));
    }

    /** Returns the bytes of a PUT, whether it came alone or in a batch. */
    static InputStream body(HttpServletRequest http) {
        return http instanceof Put put ? new ByteArrayInputStream(put.bytes) : new LazyBody(http);
    }

    /** A part as a request. Header fields about the bytes come from the part, and those about the file may. */
    private static final class Put extends HttpServletRequestWrapper {
        private static final Pattern BYTES = Pattern.compile("(?i)content-.*|repr-digest");
        private static final Pattern FILE = Pattern.compile("(?i)if-.*|apidrive-(modified-at|executable)");

        private final Document header;
        private final byte[] bytes;
        private final String path;

        Put(HttpServletRequest batch, Document header, byte[] bytes) {
            super(batch);
            this.header = header;
            this.bytes = bytes;
            this.path = header.text(PATH).orElseThrow(() -> MALFORMED.because("each part needs the header " + PATH));
        }

        @Override
        public String getMethod() {
            return "PUT";
        }

        @Override
        public String getRequestURI() {
            return super.getRequestURI() + path;
        }

        @Override
        public String getQueryString() {
            return null;
        }

        @Override
        public String getHeader(String name) {
            return isOwn(name) ? header.text(name).orElse(null) : super.getHeader(name);
        }

        @Override
        public Enumeration<String> getHeaders(String name) {
            return isOwn(name) ? Collections.enumeration(header.text(name).stream().toList()) : super.getHeaders(name);
        }

        @Override
        public long getContentLengthLong() {
            return bytes.length;
        }

        private boolean isOwn(String name) {
            return BYTES.matcher(name).matches() || FILE.matcher(name).matches() && header.text(name).isPresent();
        }
    }
}
