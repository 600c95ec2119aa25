package apidrive.chunk.postgres;

import static apidrive.common.problem.Problem.MALFORMED;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

import apidrive.chunk.Lease;
import apidrive.common.fsck.Check;
import apidrive.common.fsck.Finding;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;

/** Checks that the pin flag and the pin checksum of each chunk match its pins. */
public final class PinCheck implements Check {
    private static final int PAGE = 1_000;  // small rows

    /** The correct flag and checksum of a chunk; see {@link apidrive.chunk.InventoryEntry#checksum}. */
    private static final String KNOWN = """
            SELECT count(*) > 0 AS is_pinned,
                   COALESCE(apidrive.bit_xor(('x' || right(replace(pin::text, '-', ''), 16))::bit(64)::bigint),
                            0) AS pins
              FROM apidrive.pin WHERE chunk = %s""";
    private static final String CHECK = """
            SELECT page.id, (page.is_pinned, page.pins) IS DISTINCT FROM (known.is_pinned, known.pins), known.is_pinned
              FROM (SELECT id, is_pinned, pins FROM apidrive.chunk WHERE id > ? ORDER BY id LIMIT ?) AS page
             CROSS JOIN LATERAL (%s) AS known
             ORDER BY page.id""".formatted(KNOWN.formatted("page.id"));
    /** A chunk without pins gets a lease, because its pins may have been lost. */
    private static final String REPAIR = """
            UPDATE apidrive.chunk SET is_pinned = known.is_pinned, pins = known.pins,
                                      leased_until = CASE WHEN known.is_pinned THEN leased_until
                                          ELSE GREATEST(leased_until, ?) END
              FROM (%s) AS known
             WHERE id = ?""".formatted(KNOWN.formatted("?"));

    private record Row(ChunkId id, boolean isWrong, boolean isPinned) {
    }

    private final Database database;
    private final Lease lease;
    private final InstantSource clock;

    public PinCheck(Database database, Lease lease, InstantSource clock) {
        this.database = database;
        this.lease = lease;
        this.clock = clock;
    }

    @Override
    public Page check(String after) {
        ChunkId from = after.isEmpty() ? ChunkId.LOWEST
                : ChunkId.parse(after).orElseThrow(() -> MALFORMED.because("'" + after + "' is not a chunk's id"));
        List<Row> rows = database.inTransactionByIndex(connection -> Sql.rows(connection, CHECK,
                row -> new Row(Columns.id(row, 1), row.getBoolean(2), row.getBoolean(3)), from.uuid(), PAGE));
        return new Page(rows.size(), rows.stream().filter(Row::isWrong).map(this::finding).toList(),
                rows.size() < PAGE ? Optional.empty() : Optional.of(rows.get(PAGE - 1).id().toString()));
    }

    private Finding finding(Row row) {
        return new Finding(Finding.Kind.PIN_MARK_WRONG, row.id().toString(),
                row.isPinned() ? "its row does not match its pins" : "it is marked as pinned, but has no pins",
                Optional.of(() -> repair(row.id())));
    }

    private void repair(ChunkId id) {
        database.inTransaction(connection -> {
            PinRows.lock(connection, List.of(id));
            return Sql.run(connection, REPAIR, lease.from(clock.instant()).until(), id.uuid(), id.uuid());
        });
    }
}
