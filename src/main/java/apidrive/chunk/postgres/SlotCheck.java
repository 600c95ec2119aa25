package apidrive.chunk.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import apidrive.common.fsck.Check;
import apidrive.common.fsck.Finding;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * Checks that the counts in {@code slot_shard} match the chunks and pieces. One statement reads all from the same
 * snapshot, so writes can continue; it takes about a third of a second for a million chunks. Only a repair waits for
 * running writes and blocks new ones.
 */
public final class SlotCheck implements Check {
    private static final String COUNT = """
            SELECT counted.room, counted.bytes, kept.chunks, kept.room + pieces.room, kept.bytes + pieces.bytes
              FROM (SELECT COALESCE(sum(room), 0)::bigint AS room, COALESCE(sum(bytes), 0)::bigint AS bytes
                      FROM apidrive.slot_shard) AS counted
             CROSS JOIN (SELECT count(*) AS chunks, COALESCE(sum(size), 0) AS bytes,
                                COALESCE(sum(apidrive.chunk_room(expiry_partition, size)), 0) AS room
                           FROM apidrive.chunk) AS kept
             CROSS JOIN (SELECT COALESCE(sum(apidrive.room(size)), 0) AS room, COALESCE(sum(size), 0) AS bytes
                           FROM apidrive.piece_data) AS pieces""";

    private record Count(long countedRoom, long countedBytes, long chunks, long room, long bytes) {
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
        Count count = database.autocommit(SlotCheck::count);
        List<Finding> findings = count.isEqual() ? List.of()
                : List.of(new Finding(Finding.Kind.SLOT_COUNT_MISMATCH, "slots",
                count.countedBytes() + " bytes in room for " + count.countedRoom() + " are counted, but chunks and "
                + "pieces have " + count.bytes() + " bytes in room for " + count.room(), Optional.of(this::repair)));
        return new Page(count.chunks(), findings, Optional.empty());
    }

    private void repair() {
        database.run(connection -> {
            SlotCounter.lockExclusively(connection);
            Count count = count(connection);
            SlotCounter.free(connection, count.countedRoom() - count.room(), count.countedBytes() - count.bytes());
        });
    }

    private static Count count(Connection connection) throws SQLException {
        return Sql.first(connection, COUNT, row ->
                new Count(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5)))
                .orElseThrow();
    }
}
