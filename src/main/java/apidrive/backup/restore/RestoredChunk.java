package apidrive.backup.restore;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Optional;
import java.util.UUID;

import apidrive.chunk.Put;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.object.ObjectDocument;

/** A chunk that a restore stores. {@code object} is present if it is a root. */
public record RestoredChunk(Chunk chunk, UUID pin, int copies, Optional<StoredObject> object) {
    /** Reads {@link #document}. Throws MALFORMED. */
    static RestoredChunk of(Document document) {
        long copies = document.number("Copies").orElse(0);
        Optional<byte[]> data = document.bytes("Data");
        Optional<ChunkId> pin = document.id("Pin");
        if (data.isEmpty() || pin.isEmpty() || copies < 1 || copies > Put.MAX_COPIES) {
            throw MALFORMED.because("a restored chunk needs Data, Pin and Copies");
        }
        return new RestoredChunk(Chunk.of(data.get()), pin.get().uuid(), (int) copies,
                document.get("Object", Document.class).map(ObjectDocument::read));
    }

    public Document document() {
        return new Document().with("Data", chunk.data()).with("Pin", pin.toString()).with("Copies", copies)
                .with("Object", object.map(ObjectDocument::of).orElse(null));
    }
}
