package apidrive.directory.files.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.trash.CleanupTurns;

/** Deletes versions of the history. The calling method owns the transaction, and holds the lock of the space. */
record HistoryRemoval(Duration restoreWindow) {
    /** Versions in one transaction. */
    static final int BATCH = 1_000;
    private static final String DELETE_EXPIRED = """
            DELETE FROM directory.version WHERE retired_at IS NOT NULL AND ctid = ANY (ARRAY(
                SELECT ctid FROM directory.version
                 WHERE space = ? AND retired_at <= (SELECT directory.guarded(?) - make_interval(days => history_days)
                                                      FROM directory.space WHERE space = ?)
                 ORDER BY retired_at LIMIT ?))
            RETURNING content""";
    /** Checks again that the version is history: a client may have restored it since it was chosen. */
    private static final String DELETE = """
            DELETE FROM directory.version
             WHERE space = ? AND entry = ? AND version = ? AND content = ?
               AND (retired_at IS NOT NULL OR EXISTS (
                    SELECT FROM directory.trash
                     WHERE space = version.space AND entry = ?::bigint AND deleted_at = ?::timestamptz))
            RETURNING retired_at IS NULL""";
    /** Many clients create a file empty. Restoring only that version would look like a success. */
    private static final String DELETE_EMPTY = """
            DELETE FROM directory.version WHERE space = ? AND entry = ?
               AND (SELECT size = 0 FROM directory.content WHERE content = version.content LIMIT 1)
            RETURNING content""";
    private static final String NOTE_CUT = "UPDATE directory.space SET history_cut_at = ? WHERE space = ?";

    /** Deletes a batch of the versions whose time has ended, and notes when the next one's ends. */
    void deleteExpired(Connection connection, CleanupTurns.Turn turn, Instant now) throws SQLException {
        release(connection, turn.space(), Sql.rows(connection, DELETE_EXPIRED,
                Sql::uuid, turn.space(), now, turn.space(), BATCH), now);
        HistoryQueue.scheduleExpiry(connection, List.of(turn.space()), now);
    }

    /** Deletes versions before their time. A file in the trash keeps its other versions, and goes with its last. */
    void cut(Connection connection, int space, List<History.Version> versions, Instant now) throws SQLException {
        List<UUID> contents = new ArrayList<>();
        Set<Long> trashedFiles = new TreeSet<>();
        for (History.Version version : versions) {
            Sql.each(connection, DELETE, row -> {
                contents.add(version.content());
                if (row.getBoolean(1)) {
                    trashedFiles.add(version.entry());
                    History.markPartial(connection, space, version.item(), version.entry());
                    contents.addAll(Sql.rows(connection, DELETE_EMPTY, empty -> empty.getObject(1, UUID.class), space,
                            version.entry()));
                }
            }, space, version.entry(), version.number(), version.content(), version.item(), version.deletedAt());
        }
        EntryRows.repairAfterDeletion(connection, space, trashedFiles, now);
        release(connection, space, contents, now);
        if (!contents.isEmpty()) {
            Sql.run(connection, NOTE_CUT, now, space);
        }
    }

    private void release(Connection connection, int space, List<UUID> contents, Instant now) throws SQLException {
        FileRows.release(connection, space, contents, now.plus(restoreWindow));
    }
}
