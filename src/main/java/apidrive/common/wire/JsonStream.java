package apidrive.common.wire;

import java.io.IOException;
import java.io.OutputStream;
import java.util.stream.Stream;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultPrettyPrinter;

/**
 * Writes JSON of any size: a {@link Stream} in the body becomes an array, one element at a time. If a stream fails,
 * the JSON stays incomplete, so that no client takes it for a shorter list. The output is neither flushed nor closed.
 */
public final class JsonStream {
    private static final JsonFactory JSON = JsonFactories.builder().disable(StreamWriteFeature.AUTO_CLOSE_TARGET,
            StreamWriteFeature.AUTO_CLOSE_CONTENT, StreamWriteFeature.FLUSH_PASSED_TO_STREAM).build();
    private static final ObjectWriteContext INDENTED = new ObjectWriteContext.Base() {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            return new DefaultPrettyPrinter();
        }
    };

    private JsonStream() {
    }

    /** Writes a {@link Document}, a list or a stream. */
    public static void write(Object body, OutputStream out) throws IOException {
        write(body, out, ObjectWriteContext.empty());
    }

    /** Writes a {@link Document}, a list or a stream, with line breaks and indentation. */
    public static void writeIndented(Object body, OutputStream out) throws IOException {
        write(body, out, INDENTED);
    }

    private static void write(Object body, OutputStream out, ObjectWriteContext context) throws IOException {
        try (JsonGenerator generator = JSON.createGenerator(context, out)) {
            JsonBody.writeValue(generator, body);
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }
}
