package apidrive.chunk.postgres;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

import apidrive.chunk.BlockList;
import apidrive.common.job.SleepingJob;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;

/**
 * The block list, stored in {@code block_list}. It also runs as a job, which deletes the bytes of blocked chunks and
 * picks up changes made by other processes on the same database.
 *
 * <p>The bytes are kept for a day, because a chunk may be unblocked while the block is still propagating; within that
 * day, unblocking restores everything. The chunk's row and pins are always kept, so storing the bytes again after an
 * unblock repairs every object that contains the chunk.
 */
public final class PostgresBlockList implements BlockList, SleepingJob {
    public static final Duration GRACE_PERIOD = Duration.ofDays(1);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int BATCH = 64;  // chunks per transaction: 4 MiB of dead rows

    private static final String BLOCKED = "SELECT chunk FROM apidrive.block_list WHERE is_blocked";
    private static final String CHANGE = """
            INSERT INTO apidrive.block_list AS known (chunk, version, is_blocked, changed_at)
            VALUES (?, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint, ?, ?)
                ON CONFLICT (chunk) DO UPDATE
               SET version = GREATEST(known.version + 1, EXCLUDED.version), is_blocked = EXCLUDED.is_blocked,
                   changed_at = EXCLUDED.changed_at, has_bytes = true, epoch = 0, signature = ''
            RETURNING version""";
    private static final String MERGE = """
            INSERT INTO apidrive.block_list AS known (chunk, version, is_blocked, epoch, signature, changed_at)
            SELECT chunk, version, is_blocked, epoch, decode(signature, 'hex'), ?
              FROM unnest(?, ?, ?, ?, ?) AS given (chunk, version, is_blocked, epoch, signature)
                ON CONFLICT (chunk) DO UPDATE
               SET version = EXCLUDED.version, is_blocked = EXCLUDED.is_blocked, epoch = EXCLUDED.epoch,
                   signature = EXCLUDED.signature, changed_at = EXCLUDED.changed_at, has_bytes = true
             WHERE (known.version, known.is_blocked, known.epoch)
                 < (EXCLUDED.version, EXCLUDED.is_blocked, EXCLUDED.epoch)""";
    private static final String SELECT =
            "SELECT chunk, version, is_blocked, epoch, encode(signature, 'hex') FROM apidrive.block_list";
    private static final String FIND = SELECT + " WHERE chunk = ANY (?)";
    private static final String AFTER = SELECT + " WHERE chunk > ? ORDER BY chunk LIMIT ?";
    private static final String DUE = """
            WITH due AS (
                SELECT chunk FROM apidrive.block_list WHERE is_blocked AND has_bytes AND changed_at <= ?
                 ORDER BY chunk LIMIT ? FOR UPDATE SKIP LOCKED)
            UPDATE apidrive.block_list SET has_bytes = false FROM due WHERE block_list.chunk = due.chunk
            RETURNING block_list.chunk""";
    private static final String MARK = """
            UPDATE apidrive.chunk SET damaged_at = COALESCE(damaged_at, ?) WHERE id = ANY (?)""";
    private static final List<String> DELETE = List.of("DELETE FROM apidrive.chunk_data WHERE id = ANY (?)",
            "DELETE FROM apidrive.heal WHERE chunk = ANY (?)");

    private final Database database;
    private volatile Set<ChunkId> blocked = Set.of();

    public PostgresBlockList(Database database) {
        this.database = database;
        reload();
    }

    @Override
    public boolean isBlocked(ChunkId id) {
        return blocked.contains(id);
    }

    @Override
    public Entry change(ChunkId id, boolean isBlocked, Instant now) {
        long version = database.autocommit(connection ->
                Sql.first(connection, CHANGE, row -> row.getLong(1), id.uuid(), isBlocked, now).orElseThrow());
        reload();
        return new Entry(id, version, isBlocked);
    }

    @Override
    public void merge(Collection<Entry> entries, Instant now) {
        if (entries.isEmpty()) {
            return;
        }
        SortedMap<ChunkId, Entry> newest = new TreeMap<>();  // rows are updated in key order, which avoids deadlocks
        entries.forEach(entry -> newest.merge(entry.id(), entry, Entry::newest));
        Collection<Entry> ordered = newest.values();
        int changed = database.inTransaction(connection ->
                Sql.run(connection, MERGE, now, Columns.uuids(connection, ordered.stream().map(Entry::id).toList()),
                Columns.bigints(connection, ordered.stream().map(Entry::version).toList()),
                connection.createArrayOf("boolean", ordered.stream().map(Entry::isBlocked).toArray()),
                Columns.bigints(connection, ordered.stream().map(Entry::epoch).toList()),
                connection.createArrayOf("text", ordered.stream().map(Entry::signature).toArray())));
        if (changed > 0) {
            reload();
        }
    }

    @Override
    public Map<ChunkId, Entry> find(Collection<ChunkId> ids) {
        return database.autocommit(connection ->
                Sql.rows(connection, FIND, PostgresBlockList::entry, Columns.uuids(connection, ids)))
                .stream().collect(Collectors.toMap(Entry::id, entry -> entry));
    }

    @Override
    public List<Entry> after(ChunkId after, int limit) {
        return database.rows(AFTER, PostgresBlockList::entry, after.uuid(), limit);
    }

    @Override
    public String name() {
        return "block-list";
    }

    @Override
    public String description() {
        return "Deletes the bytes of chunks that were blocked a day ago";
    }

    @Override
    public Duration step(Instant now) {
        reload();
        return database.inTransaction(connection -> delete(connection, now)) == BATCH ? Duration.ZERO : INTERVAL;
    }

    /** Synchronized, so that an older result never replaces a newer one. */
    private synchronized void reload() {
        blocked = Set.copyOf(database.autocommit(connection -> Columns.ids(connection, BLOCKED)));
    }

    private static Entry entry(ResultSet row) throws SQLException {
        return new Entry(Columns.id(row, 1), row.getLong(2), row.getBoolean(3), row.getLong(4), row.getString(5));
    }

    /** Deletes the bytes of one batch of blocked chunks, and marks their rows as damaged; returns how many. */
    private static int delete(Connection connection, Instant now) throws SQLException {
        List<ChunkId> due = Columns.ids(connection, DUE, now.minus(GRACE_PERIOD), BATCH);
        if (!due.isEmpty()) {
            PinRows.lock(connection, due);
            Sql.run(connection, MARK, now, Columns.uuids(connection, due));
            for (String sql : DELETE) {
                Sql.run(connection, sql, Columns.uuids(connection, due));
            }
        }
        return due.size();
    }
}
