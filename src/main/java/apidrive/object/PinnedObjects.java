package apidrive.object;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import apidrive.wire.ChunkId;

/** The objects that a database keeps: those of files, or those without a path. Thread-safe. */
public interface PinnedObjects {
    /** An object, and the pin that all its chunks have. */
    record PinnedObject(UUID pin, ChunkId root, Instant storedAt) {
    }

    /** Returns at most {@code limit} objects whose pins are above {@code pin}, in the order of PostgreSQL. */
    List<PinnedObject> after(UUID pin, int limit);

    /** Returns a readable name, such as the path; empty text if the object has been deleted meanwhile. */
    String name(UUID pin);
}
