package apidrive.common.wire;

import java.io.IOException;
import java.io.OutputStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;

/**
 * Writes JSON of any size: a {@link Stream} in the body becomes an array, one element at a time. If a stream fails,
 * the JSON stays incomplete, so that no client takes it for a shorter list. The output is neither flushed nor closed.
 */
public final class JsonStream {
    private static final JsonFactory JSON = JsonFactory.builder().disable(StreamWriteFeature.AUTO_CLOSE_TARGET,
            StreamWriteFeature.AUTO_CLOSE_CONTENT, StreamWriteFeature.FLUSH_PASSED_TO_STREAM).build();

    private JsonStream() {
    }

    /** Writes a {@link Document}, a list or a stream. */
    public static void write(Object body, OutputStream out) throws IOException {
        try (JsonGenerator generator = JSON.createGenerator(out)) {
            JsonBody.writeValue(generator, body);
        }
    }

    /** Writes a {@link Document}, a list or a stream, with line breaks and indentation. */
    public static void writeIndented(Object body, OutputStream out) throws IOException {
        try (JsonGenerator generator = JSON.createGenerator(out)) {
            JsonBody.writeValue(generator.useDefaultPrettyPrinter(), body);
        }
    }
}
