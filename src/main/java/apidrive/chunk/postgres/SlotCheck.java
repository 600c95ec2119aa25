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
            SELECT counted.used, counted.bytes, kept.chunks, pieces.slots, kept.bytes + pieces.bytes
              FROM (SELECT COALESCE(sum(used), 0)::bigint AS used, COALESCE(sum(bytes), 0)::bigint AS bytes
                      FROM apidrive.slot_shard) AS counted
             CROSS JOIN (SELECT count(*) AS chunks, COALESCE(sum(size), 0)::bigint AS bytes
                 FROM apidrive.chunk) AS kept
             CROSS JOIN (SELECT COALESCE(sum(slots), 0) AS slots, COALESCE(sum(size), 0) AS bytes
                 FROM apidrive.piece_data) AS pieces""";

    private record Count(long used, long usedBytes, long chunks, long pieceSlots, long bytes) {
        private long slots() {
            return chunks + pieceSlots;
        }

        private boolean isEqual() {
            return used == slots() && usedBytes == bytes;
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
                count.used() + " slots with " + count.usedBytes() + " bytes are counted, " + count.chunks()
                + " chunks" + (count.pieceSlots() == 0 ? "" : " and " + count.pieceSlots() + " slots of pieces")
                + " with " + count.bytes() + " bytes are kept", Optional.of(this::repair)));
        return new Page(count.chunks(), findings, Optional.empty());
    }

    private void repair() {
        database.run(connection -> {
            SlotCounter.lockExclusively(connection);
            Count count = count(connection);
            SlotCounter.free(connection, count.used() - count.slots(), count.usedBytes() - count.bytes());
        });
    }

    private static Count count(Connection connection) throws SQLException {
        return Sql.first(connection, COUNT, row ->
                new Count(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5)))
                .orElseThrow();
    }
}
