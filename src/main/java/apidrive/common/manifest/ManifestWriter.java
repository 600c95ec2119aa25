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
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;

/**
 * Writes {@code .apidrive} files, one line per chunk: the members of the original format, then {@code Size} and
 * {@code Digest}.
 */
public final class ManifestWriter {
    /** Clients of the original API Drive expect this many URLs for each chunk. */
    public static final int EXPECTED_URLS = 3;

    private static final JsonFactory JSON = new JsonFactory();

    private ManifestWriter() {
    }

    /** Writes the files to {@code out}, which is flushed and stays open. */
    public static void write(List<Manifest> files, OutputStream out) throws IOException {
        JsonGenerator generator = JSON.createGenerator(out);
        generator.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
        try (generator) {
            generator.writeStartObject();
            for (Manifest file : files) {
                generator.writeArrayFieldStart(file.name());
                for (int order = 0; order < file.count(); order++) {
                    generator.writeRaw('\n');
                    writeEntry(generator, order, file.id(order), file.urls(order), file.size(order),
                            file.digest(order));
                }
                generator.writeEndArray();
            }
            generator.writeEndObject();
            generator.writeRaw('\n');
        }
    }

    /**
     * Streams the manifest of one file without buffering its chunks; {@code urls} returns a chunk's URLs. If
     * {@code chunks} fails midway, the output is left as invalid JSON.
     */
    public static void write(String name, Iterator<TreeWalk.Leaf> chunks, Function<ChunkId, List<URI>> urls,
            OutputStream out) throws IOException {
        JsonGenerator generator = JSON.createGenerator(out);
        generator.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
        generator.disable(JsonGenerator.Feature.AUTO_CLOSE_JSON_CONTENT);
        try (generator) {
            generator.writeStartObject();
            generator.writeArrayFieldStart(name);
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
        }
    }

    private static void writeEntry(JsonGenerator generator, int order, ChunkId id, List<URI> urls, OptionalInt size,
            Optional<Digest> digest) throws IOException {
        generator.writeStartObject();
        generator.writeStringField("Id", UpperCase.of(id.toString()));
        generator.writeNumberField("Order", order);
        int number = 0;
        for (URI url : urls) {
            generator.writeStringField("URL" + ++number, url.toString());
        }
        if (size.isPresent()) {
            generator.writeNumberField("Size", size.getAsInt());
        }
        if (digest.isPresent()) {
            generator.writeStringField("Digest", digest.get().toString());
        }
        generator.writeEndObject();
    }
}
