package apidrive.object;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import apidrive.common.wire.ChunkId;

/** The objects recorded in one database: either file contents or objects without a path. Thread-safe. */
public interface PinnedObjects {
    /** An object, and the pin that all its chunks have. */
    record PinnedObject(UUID pin, ChunkId root, Instant storedAt) {
    }

    /** Returns at most {@code limit} objects whose pins are above {@code pin}, in PostgreSQL's UUID order. */
    List<PinnedObject> after(UUID pin, int limit);

    /** Returns a readable name, such as the path, or an empty string if the object has since been deleted. */
    String name(UUID pin);
}
