package apidrive.chunk;

import java.time.Instant;
import java.util.Collection;
import java.util.List;

import apidrive.common.wire.ChunkId;

/**
 * The chunks that administrators blocked. A node neither stores nor serves a blocked chunk, and deletes its bytes a
 * day after it learns of the block. Nodes exchange entries in any order and any number of times: for each chunk, the
 * entry with the highest version wins. Thread-safe.
 */
public interface BlockList {
    /**
     * The last decision of an administrator about a chunk.
     *
     * @param version   microseconds since 1970 on the administrator's node, raised if necessary to exceed the
     *                  previous version known there
     * @param isBlocked false if the chunk was unblocked
     */
    record Entry(ChunkId id, long version, boolean isBlocked) {
        /** Returns the entry with the higher version; if the versions are equal, the one that blocks. */
        public Entry newest(Entry other) {
            boolean isNewer = version == other.version ? isBlocked : version > other.version;
            return isNewer ? this : other;
        }
    }

    /** Whether the chunk is blocked. Reads memory only. */
    boolean isBlocked(ChunkId id);

    /** Blocks or unblocks the chunk; returns the new entry, whose version is above the known one. */
    Entry change(ChunkId id, boolean isBlocked, Instant now);

    /** Stores each entry that is newer than the current entry for its chunk. */
    void merge(Collection<Entry> entries, Instant now);

    /** Returns at most {@code limit} entries with ids above {@code after}, ascending, including unblocked chunks. */
    List<Entry> after(ChunkId after, int limit);
}
