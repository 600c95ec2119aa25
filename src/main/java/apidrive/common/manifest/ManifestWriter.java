package apidrive.common.manifest;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

import apidrive.common.text.UpperCase;
import apidrive.common.tree.TreeWalk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.common.wire.JsonFactories;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes {@code .apidrive} files, one line per chunk: the members of the original format, then {@code Size} and
 * {@code Digest}.
 */
public final class ManifestWriter {
    /** Clients of the original API Drive expect this many URLs for each chunk. */
    public static final int EXPECTED_URLS = 3;

    private static final JsonFactory JSON =
            JsonFactories.builder().disable(StreamWriteFeature.AUTO_CLOSE_TARGET).build();
    private static final JsonFactory STREAMED_JSON = JsonFactories.builder()
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET, StreamWriteFeature.AUTO_CLOSE_CONTENT).build();

    private ManifestWriter() {
    }

    /** Writes the files to {@code out}, which is flushed and stays open. */
    public static void write(List<Manifest> files, OutputStream out) throws IOException {
        try (JsonGenerator generator = JSON.createGenerator(ObjectWriteContext.empty(), out)) {
            generator.writeStartObject();
            for (Manifest file : files) {
                generator.writeArrayPropertyStart(file.name());
                for (int order = 0; order < file.count(); order++) {
                    generator.writeRaw('\n');
                    writeEntry(generator, order, file.id(order), file.urls(order), file.size(order),
                            file.digest(order));
                }
                generator.writeEndArray();
            }
            generator.writeEndObject();
            generator.writeRaw('\n');
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Streams the manifest of one file without buffering its chunks; {@code urls} returns a chunk's URLs. If
     * {@code chunks} fails midway, the output is left as invalid JSON.
     */
    public static void write(String name, Iterator<TreeWalk.Leaf> chunks, Function<ChunkId, List<URI>> urls,
            OutputStream out) throws IOException {
        try (JsonGenerator generator = STREAMED_JSON.createGenerator(ObjectWriteContext.empty(), out)) {
            generator.writeStartObject();
            generator.writeArrayPropertyStart(name);
            for (int order = 0; chunks.hasNext(); order++) {
                TreeWalk.Leaf chunk = chunks.next();
                generator.writeRaw('\n');
                ChunkId id = ChunkId.of(chunk.digest());
                writeEntry(generator, order, id, urls.apply(id), OptionalInt.of(chunk.size()),
                        Optional.of(chunk.digest()));
            }
            generator.writeEndArray();
            generator.writeEndObject();
            generator.writeRaw('\n');
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    private static void writeEntry(JsonGenerator generator, int order, ChunkId id, List<URI> urls, OptionalInt size,
            Optional<Digest> digest) {
        generator.writeStartObject();
        generator.writeStringProperty("Id", UpperCase.of(id.toString()));
        generator.writeNumberProperty("Order", order);
        int number = 0;
        for (URI url : urls) {
            generator.writeStringProperty("URL" + ++number, url.toString());
        }
        if (size.isPresent()) {
            generator.writeNumberProperty("Size", size.getAsInt());
        }
        if (digest.isPresent()) {
            generator.writeStringProperty("Digest", digest.get().toString());
        }
        generator.writeEndObject();
    }
}
