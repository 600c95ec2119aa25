package apidrive.directory.protocols.multipart;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.files.trash.CleanupTurns;

/** Deletes multipart uploads that have expired, one in each step. Spaces take turns. */
public final class MultipartCleanupJob implements Job {
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final Duration PAUSE = Duration.ofMillis(5);  // between uploads, so that clients do not wait

    private static final String TURNS = """
            SELECT space, name, NULL FROM directory.multipart_upload JOIN directory.space USING (space)
             WHERE ends_at <= (SELECT directory.guarded(?)) GROUP BY space, name ORDER BY min(ends_at)""";
    private static final String DUE = """
            SELECT upload FROM directory.multipart_upload WHERE ends_at <= (SELECT directory.guarded(?)) AND space = ?
             ORDER BY ends_at LIMIT 1 FOR UPDATE SKIP LOCKED""";

    /** Only the credential that began the upload of a sync app can continue it. */
    private static final String END_ORPHANS = """
            UPDATE directory.multipart_upload AS upload SET ends_at = directory.guarded(?)
             WHERE bucket = '' AND ends_at > (SELECT directory.guarded(?)) AND credential IS NOT NULL
               AND NOT EXISTS (SELECT FROM directory.credential AS owner
                                WHERE id = upload.credential
                                  AND (owner.ends_at IS NULL OR owner.ends_at > directory.guarded(now())))""";

    private final Database database;
    private final CleanupTurns turns;
    private final Duration restoreWindow;

    /** {@code restoreWindow} must be the same as for {@link apidrive.directory.files.change.Directory}. */
    public MultipartCleanupJob(Database database, Duration restoreWindow) {
        this.database = database;
        this.turns = new CleanupTurns(database, TURNS, this::deleteOne);
        this.restoreWindow = restoreWindow;
    }

    @Override
    public String name() {
        return "multipart";
    }

    @Override
    public String description() {
        return "Deletes multipart uploads that have had no new part for a day, or whose app was disconnected";
    }

    @Override
    public Duration step(Instant now) {
        return turns.runNext(now) || database.update(END_ORPHANS, now, now) > 0 ? PAUSE : IDLE;
    }

    private void deleteOne(Connection connection, CleanupTurns.Turn turn, Instant now) throws SQLException {
        Optional<UUID> due = Sql.first(connection, DUE, Sql::uuid, now, turn.space());
        if (due.isPresent()) {
            MultipartRows.delete(connection, turn.space(), due.get(), now.plus(restoreWindow));
        }
    }
}
