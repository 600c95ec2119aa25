package apidrive.api.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

import apidrive.common.wire.Chunk;
import apidrive.http.HttpDate;
import apidrive.http.download.ContentHeaders;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;

/**
 * The response that S3Proxy sees. It holds back headers and XML until {@link #finish}, or until the first byte of an
 * object, so that a failure can still become an error. S3Proxy itself would send half a document with status 200.
 */
final class HandlerResponse extends HttpServletResponseWrapper {
    private static final String CONTENT_TYPE = "Content-Type";

    private final HttpServletResponse response;
    private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final StringWriter xml = new StringWriter();
    /** Joins S3Proxy's writes of 8 KiB, each of which would be a write to the socket. */
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private boolean isCommitted;

    HandlerResponse(HttpServletResponse response) {
        super(response);
        this.response = response;
        headers.put(ErrorAnswers.REQUEST_ID, ErrorAnswers.newRequestId());
    }

    /** Sends all that was held back. */
    void finish(HttpServletRequest request) throws IOException {
        commit();
        sendPending();
        if (!xml.getBuffer().isEmpty()) {
            byte[] bytes = XmlKeys.escape(xml.toString(), request).getBytes(UTF_8);
            response.setContentLength(bytes.length);
            response.getOutputStream().write(bytes);
        }
    }

    @Override
    public void flushBuffer() throws IOException {
        commit();
        sendPending();
        response.flushBuffer();
    }

    @Override
    public boolean isCommitted() {
        return isCommitted;
    }

    @Override
    public String getHeader(String name) {
        return headers.get(name);
    }

    @Override
    public void setHeader(String name, String value) {
        headers.put(name, value);
    }

    @Override
    public void addHeader(String name, String value) {
        setHeader(name, value);
    }

    @Override
    public void addDateHeader(String name, long millis) {
        setHeader(name, HttpDate.of(Instant.ofEpochMilli(millis)));
    }

    @Override
    public void setContentType(String type) {
        setHeader(CONTENT_TYPE, type);
    }

    @Override
    public PrintWriter getWriter() {
        return new PrintWriter(xml);
    }

    @Override
    public ServletOutputStream getOutputStream() {
        return new Body();
    }

    private void sendPending() throws IOException {
        pending.writeTo(response.getOutputStream());
        pending.reset();
    }

    private void commit() {
        if (!isCommitted) {
            isCommitted = true;
            headers.putAll(ContentHeaders.sandbox(headers.getOrDefault(CONTENT_TYPE, "")));
            headers.forEach(response::setHeader);
        }
    }

    /** Ignores {@code close}, which S3Proxy also calls after a failure. */
    private final class Body extends ServletOutputStream {
        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            commit();
            pending.write(bytes, offset, length);
            if (pending.size() >= Chunk.MAX_BYTES) {
                sendPending();
            }
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {
            throw new IllegalStateException("routes use blocking I/O");
        }
    }
}
