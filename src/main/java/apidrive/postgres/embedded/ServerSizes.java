package apidrive.postgres.embedded;

import java.util.Map;
import java.util.TreeMap;

/**
 * Chooses the memory and the write-ahead log (WAL) of an embedded PostgreSQL. Each size is a share of what the machine
 * has left, so two servers and the node fit on it together. All sizes are in MiB.
 *
 * @param spareMemory the memory that the node does not need; negative on a small machine
 * @param freeSpace   on the server's disk
 * @param data        the size of the server's tables and indexes
 */
record ServerSizes(long spareMemory, long freeSpace, long data) {
    /** The size of a file of the WAL: PostgreSQL's default for chunks, and less for the directory. */
    static final int CHUNK_SEGMENT = 16;
    static final int DIRECTORY_SEGMENT = 2;

    private static final long MIN_BUFFERS = 128;  // PostgreSQL's default
    private static final long SMALL_MACHINE_BUFFERS = 32;  // without spare memory
    private static final long MAX_BUFFERS = 8 << 10;  // even unused buffers cost a fiftieth of their size
    private static final int DIRECTORY_MEMORY_DIVISOR = 4;  // as PostgreSQL's manual advises; the rest caches files
    private static final int CHUNK_MEMORY_DIVISOR = 8;
    private static final int CHUNK_ROWS_DIVISOR = 128;  // of the data: the rows and indexes that describe the bytes
    private static final int MIN_SEGMENTS = 2;  // PostgreSQL's minimum
    private static final long MAX_WAL = 2 << 10;  // a start after a crash replays up to this much
    private static final int CHUNK_WAL_DIVISOR = 8;  // of the free space
    private static final int DIRECTORY_WAL_DIVISOR = 32;
    private static final int CLONE_WAL_DIVISOR = 8;
    private static final long SMALL_DIRECTORY_WAL = 256;
    private static final int DATA_PER_WAL = 4;  // in a larger directory, more pages are logged after each checkpoint
    private static final long MIN_FREE_FOR_STANDBYS = 512;  // assumed, so that a full disk still keeps some WAL
    private static final int TEMPORARY_DIVISOR = 16;  // of the free space, for the sorts of each connection
    private static final long MIN_TEMPORARY = 1 << 10;
    private static final long MAX_TEMPORARY = 1 << 20;  // PostgreSQL accepts less than 2 TiB

    /** Returns the settings of a server for chunks. Bytes would fill any buffers, so those grow with the rows. */
    Map<String, String> ofChunks() {
        return settings(Math.min(spareMemory / CHUNK_MEMORY_DIVISOR, data / CHUNK_ROWS_DIVISOR),
                freeSpace / CHUNK_WAL_DIVISOR, CHUNK_SEGMENT);
    }

    /** Returns the settings of a directory without standbys. Its buffers take memory only as it grows into them. */
    Map<String, String> ofDirectory() {
        return settings(spareMemory / DIRECTORY_MEMORY_DIVISOR,
                Math.min(freeSpace / DIRECTORY_WAL_DIVISOR, Math.max(SMALL_DIRECTORY_WAL, data / DATA_PER_WAL)),
                DIRECTORY_SEGMENT);
    }

    /**
     * Returns the settings of one of several servers of a directory. It keeps as much WAL for an absent standby as a
     * new clone would copy; a standby that needs more is cloned again.
     */
    Map<String, String> ofReplicatedDirectory() {
        long free = Math.max(MIN_FREE_FOR_STANDBYS, freeSpace);
        Map<String, String> settings = ofDirectory();
        settings.put("wal_keep_size",
                withUnit(Math.min(free / DIRECTORY_WAL_DIVISOR, Math.max(SMALL_DIRECTORY_WAL, data))));
        settings.put("max_slot_wal_keep_size", withUnit(free / CLONE_WAL_DIVISOR));
        return settings;
    }

    private Map<String, String> settings(long buffers, long wal, int segment) {
        return new TreeMap<>(Map.of(
                "shared_buffers",
                withUnit(spareMemory < 0 ? SMALL_MACHINE_BUFFERS : Math.clamp(buffers, MIN_BUFFERS, MAX_BUFFERS)),
                "max_wal_size", withUnit(Math.clamp(wal, (long) MIN_SEGMENTS * segment, MAX_WAL)),
                "temp_file_limit",
                withUnit(Math.clamp(freeSpace / TEMPORARY_DIVISOR, MIN_TEMPORARY, MAX_TEMPORARY))));
    }

    private static String withUnit(long mib) {
        return mib + "MB";
    }
}
