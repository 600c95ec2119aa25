package apidrive.chunk.postgres;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import apidrive.common.fsck.Check;
import apidrive.common.fsck.Finding;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * Checks that the counts in {@code slot_shard} match the chunks and pieces. The sums are equal only within one
 * snapshot, so the check is a single page, which reads one cursor in many short statements. Writes continue
 * meanwhile, also during a repair: they change both sides alike, so the difference stays the same.
 */
public final class SlotCheck implements Check {
    private static final long REPAIR_LOCK = 0x61_70_69_64_72_69_76_03L;  // any number that no other advisory lock uses

    private static final String LOCK = "SELECT pg_advisory_xact_lock(?)";
    private static final String DECLARE = """
            DECLARE sizes NO SCROLL CURSOR FOR
            SELECT true AS is_counter, 0 AS chunks, room, bytes FROM apidrive.slot_shard
             UNION ALL SELECT false, 1, apidrive.chunk_room(expiry_partition, size), size FROM apidrive.chunk
             UNION ALL SELECT false, 0, apidrive.room(size), size FROM apidrive.piece_data""";
    private static final String FETCH = "FETCH 10000 FROM sizes";

    /** The sums of the rows that were fetched so far. */
    private static final class Count {
        private long rows;
        private long countedRoom;
        private long countedBytes;
        private long chunks;
        private long room;
        private long bytes;

        private void add(ResultSet row) throws SQLException {
            rows++;
            if (row.getBoolean(1)) {
                countedRoom += row.getLong(3);
                countedBytes += row.getLong(4);
            } else {
                chunks += row.getInt(2);
                room += row.getLong(3);
                bytes += row.getLong(4);
            }
        }

        private boolean isEqual() {
            return countedRoom == room && countedBytes == bytes;
        }
    }

    private final Database database;

    public SlotCheck(Database database) {
        this.database = database;
    }

    @Override
    public Page check(String after) {
        Count count = database.inTransaction(SlotCheck::count);
        List<Finding> findings = count.isEqual() ? List.of()
                : List.of(new Finding(Finding.Kind.SLOT_COUNT_MISMATCH, "slots",
                count.countedBytes + " bytes in room for " + count.countedRoom + " are counted, but chunks and "
                + "pieces have " + count.bytes + " bytes in room for " + count.room, Optional.of(this::repair)));
        return new Page(count.chunks, findings, Optional.empty());
    }

    /** Repairs take turns, and each counts again, so that no difference is subtracted twice. */
    private void repair() {
        database.run(connection -> {
            Sql.run(connection, LOCK, REPAIR_LOCK);
            Count count = count(connection);
            SlotCounter.free(connection, count.countedRoom - count.room, count.countedBytes - count.bytes);
        });
    }

    private static Count count(Connection connection) throws SQLException {
        Sql.run(connection, DECLARE);
        Count count = new Count();
        long before;
        do {
            before = count.rows;
            Sql.each(connection, FETCH, count::add);
        } while (count.rows > before);
        return count;
    }
}
