package apidrive.chunk;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import apidrive.common.wire.ChunkId;

/** The chunks of this node, as replication reads and writes them. Thread-safe. */
public interface LocalChunks {
    /**
     * Stores several chunks; returns one future for each, in order. It completes after the commit was flushed, and
     * fails with BUSY or a failure of the database. A blocked chunk is refused as CHUNK_BLOCKED.
     */
    List<CompletableFuture<PutResult>> store(List<Put> puts);

    /** Stores one chunk. */
    default CompletableFuture<PutResult> store(Put put) {
        return store(List.of(put)).get(0);
    }

    /**
     * Reads and verifies at most {@link ChunkStore#MAX_GET} chunks, without renewing their leases. Omits unknown and
     * expired chunks.
     */
    Map<ChunkId, GetResult> copies(Collection<ChunkId> ids);

    /** Records that retrievals renewed these leases shortly before their end, so they must be sent to other nodes. */
    void addLateRenewals(Collection<ChunkId> ids);

    /** Removes and returns at most {@code max} chunks whose late renewal must be sent to other nodes. */
    List<ChunkId> pollLateRenewals(int max);

    /** Extends leases like {@link Inventory#merge}. */
    void merge(Collection<InventoryEntry> leases);

    /** Deletes copies like {@link Inventory#release}. */
    int release(Collection<InventoryEntry> copies);

    /** Returns the current time of the {@link LeaseClock}. */
    Instant now();

    /** Returns the list of blocked chunks. */
    BlockList blocks();

    /** Returns the inventory, for reading. To change chunks, use the methods above. */
    Inventory inventory();
}
