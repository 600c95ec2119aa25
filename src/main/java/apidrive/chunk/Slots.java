package apidrive.chunk;

import apidrive.common.wire.Chunk;

/**
 * The number of slots of a node, and how many are in use. A slot is room for 64 KiB. A chunk that is stored with only
 * a lease takes a whole one; pieces and pinned chunks share slots, and {@code used} is rounded up.
 */
public record Slots(long total, long used) {
    /** Bytes for the rows and index entries of a small file's chunk. Measured: 1.1 to 2.6 KB for most sizes. */
    private static final int ROW_BYTES = 2_048;

    /**
     * Returns the bytes of a node's capacity that a piece or a pinned chunk of this size takes: its size and its rows,
     * but at most the whole slots that hold it. The SQL function {@code apidrive.room} has the same rule.
     */
    public static long room(long size) {
        return Math.min(size + ROW_BYTES, Math.max(1, needed(size)) * Chunk.MAX_BYTES);
    }

    /** Returns the number of slots for {@code room} bytes, rounded up. */
    public static long needed(long room) {
        return -Math.floorDiv(-room, Chunk.MAX_BYTES);
    }

    /** Returns the number of free slots; 0 if the setting was lowered below the number in use. */
    public long free() {
        return Math.max(0, total - used);
    }
}
