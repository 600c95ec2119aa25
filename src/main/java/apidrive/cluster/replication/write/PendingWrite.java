package apidrive.cluster.replication.write;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;

/**
 * A chunk that a client stores.
 *
 * @param pin    pin of the object that contains it; empty for a standalone chunk
 * @param object the object whose root it is; empty for other chunks
 * @param owners ids of the owners of a standalone chunk
 * @param began  when the client sent it
 */
public record PendingWrite(Chunk chunk, WriteConcern writeConcern, Optional<UUID> pin, Optional<StoredObject> object,
        Set<String> owners, Instant began) {
}
