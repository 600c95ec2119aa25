package apidrive.directory.features.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

import apidrive.cluster.release.PendingReleases;
import apidrive.cluster.release.PendingReleases.Deleted;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * Releases the chunks of moved objects. The chunks stay for the restore window, because older backups know only them,
 * and they serve all reads meanwhile. They are released only while all pieces are intact, and none is in a
 * store that is being removed, and not while the last dump is older than the move. Thread-safe.
 */
public final class ChunkReleases {
    /** After this time, a dump knows where new pieces are, unless the directory is large and so dumped rarely. */
    private static final Duration DUMP_DELAY = Duration.ofHours(2);
    private static final Duration RETRY = Duration.ofHours(1);
    /** A dump of the last 110 minutes is newer than a move that is due, unless the restore window is very short. */
    private static final String DUE = """
            SELECT space, piece_set, pin,
                   EXISTS (SELECT FROM directory.piece JOIN directory.store USING (store)
                            WHERE (piece.space, piece.piece_set) = (moved.space, moved.piece_set)
                              AND (is_damaged OR failing_since IS NOT NULL)) OR %s,
                   EXISTS (SELECT FROM directory.piece
                            WHERE (piece.space, piece.piece_set) = (moved.space, moved.piece_set) AND is_damaged
                            GROUP BY stripe HAVING count(*) > parity_pieces)
              FROM directory.piece_set AS moved WHERE state = 'active' AND release_at <= ?
               AND NOT EXISTS (SELECT FROM directory.dump_status
                                WHERE ? AND COALESCE(checked_at, changed_at) < now() - interval '110 minutes'
                                  AND release_at - ? * interval '1 second'
                                      > COALESCE(checked_at, dumped_at, '-infinity'))
             ORDER BY release_at LIMIT ? FOR NO KEY UPDATE SKIP LOCKED"""
            .formatted(PieceSet.isInRemovedStore("moved"));
    private static final String SET_RELEASE =
            "UPDATE directory.piece_set SET release_at = ? WHERE space = ? AND piece_set = ?";
    private static final String RETIRE =
            "UPDATE directory.piece_set SET state = 'retired', due_at = ? WHERE space = ? AND piece_set = ?";

    private record Due(int space, UUID set, UUID pin, boolean lacksPieces, boolean isLost) {
    }

    private final Database database;
    private final Duration restoreWindow;
    private final boolean hasDumps;

    /** {@code hasDumps} is false in an open network, whose status of dumps is from when it was closed. */
    public ChunkReleases(Database database, Duration restoreWindow, boolean hasDumps) {
        this.database = database;
        this.restoreWindow = restoreWindow;
        this.hasDumps = hasDumps;
    }

    /** The shortest time for which bytes stay in their old place after a move, even if their room is needed. */
    public Duration minRetention() {
        return Collections.min(List.of(restoreWindow, DUMP_DELAY));
    }

    /**
     * Handles at most {@code limit} sets whose restore window has ended; returns how many. A set that lacks pieces
     * waits for its repair. A set that has lost too many is retired, so that the object moves again.
     *
     * @param isEarly whether {@link #minRetention} is enough, because the node is low on space
     */
    public int releaseDue(Instant now, boolean isEarly, int limit) {
        Instant dueBy = isEarly ? now.plus(restoreWindow).minus(minRetention()) : now;
        return database.inTransactionByIndex(connection -> {
            List<Due> sets = Sql.rows(connection, DUE, row -> new Due(row.getInt(1), row.getObject(2, UUID.class),
                    row.getObject(3, UUID.class), row.getBoolean(4), row.getBoolean(5)), dueBy,
                    hasDumps, restoreWindow.toSeconds(), limit);
            for (Due due : sets) {
                if (due.isLost()) {
                    Sql.run(connection, RETIRE, now.plus(restoreWindow), due.space(), due.set());
                } else if (due.lacksPieces()) {
                    Sql.run(connection, SET_RELEASE, dueBy.plus(RETRY), due.space(), due.set());
                } else {
                    Sql.run(connection, SET_RELEASE, null, due.space(), due.set());
                    // downloads that began on the chunks get time to end
                    PendingReleases.addUnlessShared(connection, Deleted.withoutPayer(due.pin()),
                            now.plus(minRetention()));
                }
            }
            return sets.size();
        });
    }
}
