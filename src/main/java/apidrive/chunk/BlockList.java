package apidrive.chunk;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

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
     * @param epoch     the epoch in which the directory signed the entry; 0 in an open network
     * @param signature the directory's signature in hexadecimal; empty in an open network
     */
    record Entry(ChunkId id, long version, boolean isBlocked, long epoch, String signature) {
        private static final Comparator<Entry> ORDER = Comparator.comparingLong(Entry::version)
                .thenComparing(Entry::isBlocked).thenComparingLong(Entry::epoch);

        /** An entry without a signature. */
        public Entry(ChunkId id, long version, boolean isBlocked) {
            this(id, version, isBlocked, 0, "");
        }

        /**
         * The higher version is newer; if the versions are equal, the entry that blocks, and then the higher epoch.
         */
        public boolean isNewerThan(Entry other) {
            return ORDER.compare(this, other) > 0;
        }

        public Entry newest(Entry other) {
            return isNewerThan(other) ? this : other;
        }
    }

    /** Whether the chunk is blocked. Reads memory only. */
    boolean isBlocked(ChunkId id);

    /** Blocks or unblocks the chunk on this node alone; returns the new entry, with a version above the known one. */
    Entry change(ChunkId id, boolean isBlocked, Instant now);

    /** Stores each entry that is newer than the current entry for its chunk. */
    void merge(Collection<Entry> entries, Instant now);

    /** Returns the entries that exist for these chunks. */
    Map<ChunkId, Entry> find(Collection<ChunkId> ids);

    /** Returns at most {@code limit} entries with ids above {@code after}, ascending, including unblocked chunks. */
    List<Entry> after(ChunkId after, int limit);
}
