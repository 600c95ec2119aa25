package apidrive.http;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.Response;

/** An HTTP response: a status, header fields in the order added, and an optional body. */
public final class Answer {
    /** The suffix that the original API Drive appends to every media type. */
    public static final String CHARSET = "; charset=utf-8";
    /** A request attribute: after the answer, the node closes the connection instead of reading the unread body. */
    public static final String NO_LINGER = "apidrive.no-linger";
    private static final String SET_COOKIE = "Set-Cookie";

    private int status;
    private final Map<String, String> headers = new LinkedHashMap<>();
    private final List<String> cookies = new ArrayList<>();
    private List<ByteBuffer> body;  // one after another, each from its first byte up to its limit
    private Stream stream;
    private Responder responder;

    /** A streamed body. */
    public interface Stream {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Sets the status and the header fields of a response itself, and writes its body. */
    public interface Responder {
        void respond(HttpServletResponse response) throws IOException;
    }

    private Answer(int status) {
        this.status = status;
    }

    public static Answer of(int status) {
        return new Answer(status);
    }

    /** An answer whose writer needs the servlet response. Its {@link #status} is always 200. */
    public static Answer writtenBy(Responder responder) {
        Answer answer = of(HttpServletResponse.SC_OK);
        answer.responder = responder;
        return answer;
    }

    /** 200 with a document in one of {@link Format}'s media types. */
    public static Answer of(Document document, String mediaType) {
        return of(200, document, mediaType);
    }

    /** A document in one of {@link Format}'s media types. */
    public static Answer of(int status, Document document, String mediaType) {
        return of(status)
                .body(mediaType + CHARSET, Format.ofMediaType(mediaType).orElse(Format.JSON).encode(document));
    }

    /** Sets a header field. Only Set-Cookie can have several values (RFC 6265 §3). */
    public Answer with(String header, Object value) {
        if (header.equalsIgnoreCase(SET_COOKIE)) {
            cookies.add(value.toString());
        } else {
            headers.put(header, value.toString());
        }
        return this;
    }

    public Answer without(String header) {
        headers.remove(header);
        return this;
    }

    public Answer body(String contentType, byte[] bytes) {
        return body(contentType, ByteBuffer.wrap(bytes));
    }

    /** Sets the body to the buffer's bytes from index 0 to its limit, as {@link Format#encode} returns them. */
    public Answer body(String contentType, ByteBuffer bytes) {
        return body(contentType, List.of(bytes));
    }

    /** Sets the body to a sequence of buffers, each from index 0 to its limit. */
    public Answer body(String contentType, List<ByteBuffer> parts) {
        body = parts;
        return with("Content-Type", contentType).with("Content-Length", length());
    }

    /** Sets a streamed body; set its length, if known, using {@link #with}. See {@link RequestScope} for cleanup. */
    public Answer body(Stream stream) {
        this.stream = stream;
        return this;
    }

    /** Writes the streamed body through the stream that {@code filter} puts in front of the response's. */
    public Answer filtered(UnaryOperator<OutputStream> filter) {
        Stream unfiltered = stream;
        return body(out -> unfiltered.writeTo(filter.apply(out)));
    }

    public Answer status(int code) {
        status = code;
        return this;
    }

    /** Converts an answer without cookies, whose body is streamed or missing, for a JAX-RS resource. */
    public Response toResponse() {
        Response.ResponseBuilder response = Response.status(status);
        headers.forEach(response::header);
        return response.entity(stream).build();
    }

    public int status() {
        return status;
    }

    /** Returns a header field that {@link #with} has set. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    Map<String, String> headers() {
        return headers;
    }

    /** Returns a copy of the body; null if there is none. */
    public byte[] body() {
        if (body == null) {
            return null;
        }
        byte[] copy = new byte[length()];
        int at = 0;
        for (ByteBuffer part : body) {
            part.get(0, copy, at, part.limit());
            at += part.limit();
        }
        return copy;
    }

    public void write(HttpServletResponse response) throws IOException {
        response.setStatus(status);
        headers.forEach(response::setHeader);
        cookies.forEach(cookie -> response.addHeader(SET_COOKIE, cookie));
        if (body != null) {
            for (ByteBuffer part : body) {
                BufferOutput.write(part, response.getOutputStream());
            }
        } else if (stream != null) {
            stream.writeTo(response.getOutputStream());
        } else if (responder != null) {
            responder.respond(response);
        }
    }

    private int length() {
        return body.stream().mapToInt(ByteBuffer::limit).sum();
    }
}
