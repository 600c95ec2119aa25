package apidrive.piece.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.UUID;

/** Builds a multipart body (RFC 2046 §5.1). Not thread-safe. */
final class Multipart {
    private final String boundary = UUID.randomUUID().toString();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();

    /** Adds a part with one header field, and returns this. */
    Multipart add(String header, byte[] bytes) {
        write("--" + boundary + "\r\n" + header + "\r\n\r\n");
        body.writeBytes(bytes);
        write("\r\n");
        return this;
    }

    /** Ends the body, and returns the request with it. {@code subtype} is the word after {@code multipart/}. */
    CloudRequest asBodyOf(CloudRequest request, String subtype) {
        write("--" + boundary + "--\r\n");
        return request.withBody("multipart/" + subtype + "; boundary=" + boundary, body.toByteArray());
    }

    private void write(String text) {
        body.writeBytes(text.getBytes(UTF_8));
    }
}
