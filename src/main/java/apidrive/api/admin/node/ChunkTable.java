package apidrive.api.admin.node;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;

/** Queries this node's chunks for the admin page: in pages by id, and grouped by expiry day. */
public final class ChunkTable {
    private static final String PAGE = """
            SELECT id, size, sha256, stored_at, CASE WHEN leased_until > now() THEN leased_until END,
                   damaged_at, checked_at, expiry_partition, is_pinned,
                   EXISTS (SELECT FROM apidrive_view.blocks WHERE blocks.chunk = id)
              FROM apidrive_view.chunks WHERE id > ? AND id <= ? ORDER BY id LIMIT ?""";
    private static final String BLOCKS = """
            SELECT chunk, since, has_bytes FROM apidrive_view.blocks WHERE chunk > ? ORDER BY chunk LIMIT ?""";
    private static final String DAMAGED = """
            SELECT count(*) FROM apidrive.chunk
             WHERE damaged_at IS NOT NULL AND (is_pinned OR apidrive.real_time(leased_until) > now())
               AND NOT EXISTS (SELECT FROM apidrive_view.blocks WHERE blocks.chunk = id)""";
    private static final String CALENDAR =
            "SELECT day, chunks, bytes, room FROM apidrive_view.expiry_calendar ORDER BY day";

    /**
     * One chunk.
     *
     * @param leasedUntil     end of its lease; empty if it has none, or it has expired
     * @param damagedAt       when its bytes failed verification; empty if they are intact
     * @param checkedAt       its bytes passed verification at this time or later; empty if that is not known
     * @param expiryPartition the expiry partition that contains its bytes
     * @param isPinned        whether a file or object contains it
     * @param isBlocked       whether an administrator blocked it
     */
    public record Row(ChunkId id, int size, Digest digest, Instant storedAt, Optional<Instant> leasedUntil,
            Optional<Instant> damagedAt, Optional<Instant> checkedAt, int expiryPartition, boolean isPinned,
            boolean isBlocked) {
    }

    /** A blocked chunk. {@code hasBytes} is true until its bytes are deleted. */
    public record Block(ChunkId id, Instant since, boolean hasBytes) {
    }

    /** The chunks that expire on one day (UTC). {@code room} is the bytes of the slots that they take. */
    public record Day(LocalDate day, long chunks, long bytes, long room) {
    }

    private final Database database;

    public ChunkTable(Database database) {
        this.database = database;
    }

    /** Returns at most {@code limit} chunks with an id above {@code after} and up to {@code last}, ascending. */
    public List<Row> page(UUID after, UUID last, int limit) {
        return database.rows(PAGE, ChunkTable::row, after, last, limit);
    }

    /** Returns at most {@code limit} blocked chunks with ids above {@code after}, ascending. */
    public List<Block> blocks(ChunkId after, int limit) {
        return database.rows(BLOCKS, row -> new Block(new ChunkId(row.getObject(1, UUID.class)),
                Instants.instant(row, 2), row.getBoolean(3)), after.uuid(), limit);
    }

    /** Returns the days on which leases end, in order. Reads the unpinned chunks: 300 ms per million. */
    public List<Day> calendar() {
        return database.rows(CALENDAR,
                row -> new Day(row.getObject(1, LocalDate.class), row.getLong(2), row.getLong(3), row.getLong(4)));
    }

    /** Counts the damaged chunks that are neither expired nor blocked. */
    public long countDamaged() {
        return database.first(DAMAGED, row -> row.getLong(1)).orElseThrow();
    }

    private static Row row(ResultSet row) throws SQLException {
        return new Row(new ChunkId(row.getObject(1, UUID.class)), row.getInt(2),
                Digest.parse(row.getString(3)).orElseThrow(), Instants.instant(row, 4), Instants.nullable(row, 5),
                Instants.nullable(row, 6), Instants.nullable(row, 7), row.getInt(8), row.getBoolean(9),
                row.getBoolean(10));
    }
}
