package apidrive.http;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.JsonStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.StreamingOutput;
import jakarta.ws.rs.ext.MessageBodyWriter;

/** Writes documents and lists of documents, with Content-Length and the charset suffix of the original API Drive. */
@Produces({Format.JSON_TYPE, Format.TEXT_JSON_TYPE, Format.BSON_TYPE})
public final class DocumentWriter implements MessageBodyWriter<Object> {
    /** Returns a JSON array of any length. A failure while it is sent aborts the connection. */
    public static StreamingOutput stream(Stream<Document> documents, HttpServletRequest request) {
        return out -> AbortedResponseFilter.guard(request, "list", () -> JsonStream.write(documents, out));
    }

    @Override
    public boolean isWriteable(Class<?> type, Type generic, Annotation[] annotations, MediaType mediaType) {
        return type == Document.class || List.class.isAssignableFrom(type);
    }

    @Override
    public void writeTo(Object body, Class<?> type, Type generic, Annotation[] annotations, MediaType mediaType,
            MultivaluedMap<String, Object> headers, OutputStream out) throws IOException {
        String plain = mediaType.getType() + "/" + mediaType.getSubtype();
        ByteBuffer encoded = Format.ofMediaType(plain).orElse(Format.JSON).encode(body);
        headers.putSingle(HttpHeaders.CONTENT_TYPE, plain + Answer.CHARSET);
        headers.putSingle(HttpHeaders.CONTENT_LENGTH, encoded.limit());
        out.write(encoded.array(), 0, encoded.limit());
    }
}
