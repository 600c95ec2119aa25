package apidrive.api.admin;

import static apidrive.common.problem.Problem.TOO_LARGE;
import static apidrive.common.problem.Problem.UNSUPPORTED_MEDIA_TYPE;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyReader;

/**
 * Reads the small JSON bodies of admin requests; a missing body is an empty document. It is registered for all media
 * types, because without a Content-Type JAX-RS would skip a JSON reader and pass null to the resource.
 */
public final class DocumentReader implements MessageBodyReader<Document> {
    private static final int MAX_BYTES = 16 * 1024;

    @Override
    public boolean isReadable(Class<?> type, Type generic, Annotation[] annotations, MediaType mediaType) {
        return type == Document.class;
    }

    @Override
    public Document readFrom(Class<Document> type, Type generic, Annotation[] annotations, MediaType mediaType,
            MultivaluedMap<String, String> headers, InputStream body) throws IOException {
        byte[] bytes = body.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw TOO_LARGE.because("the body has more than " + MAX_BYTES + " bytes");
        }
        if (bytes.length > 0 && !MediaType.APPLICATION_JSON_TYPE.isCompatible(mediaType)) {
            throw UNSUPPORTED_MEDIA_TYPE.because("the body is not " + Format.JSON_TYPE);
        }
        return bytes.length == 0 ? new Document() : Format.readSmallJson(bytes);
    }
}
