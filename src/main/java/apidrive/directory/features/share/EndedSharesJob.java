package apidrive.directory.features.share;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.connection.GuardedClock;

/** Deletes shares 30 days after they have ended or were used up. Until then, their owners see and can reopen them. */
public record EndedSharesJob(Database database) implements Job {
    private static final Duration KEPT = Duration.ofDays(30);
    private static final Duration INTERVAL = Duration.ofHours(1);
    private static final int BATCH = 1_000;
    /** Also removes a mark: a link gets back what an interrupted download has not sent. */
    private static final String MARK_USED_UP = """
            UPDATE directory.share SET used_up_at = CASE WHEN used_up_at IS NULL THEN ?::timestamptz END
             WHERE (space, id) IN (SELECT space, id FROM directory.share WHERE (used_up_at IS NULL) = %s
                                    LIMIT ? FOR UPDATE SKIP LOCKED)""".formatted(Links.IS_USED_UP);
    private static final String DELETE = """
            DELETE FROM directory.right WHERE (space, entry, subject) IN (
                SELECT space, entry, subject FROM directory.right JOIN directory.share USING (space, entry, subject)
                 WHERE %s LIMIT ? FOR UPDATE SKIP LOCKED)""";
    private static final String DELETE_ENDED = DELETE.formatted("ends_at < ?");
    private static final String DELETE_USED_UP = DELETE.formatted("used_up_at < ? AND " + Links.IS_USED_UP);
    private static final String DELETE_OLD_NEWS = "DELETE FROM directory.link_stop WHERE stopped_at < ?";

    @Override
    public String name() {
        return "ended-shares";
    }

    @Override
    public String description() {
        return "Deletes links and other shares " + KEPT.toDays() + " days after they have ended";
    }

    @Override
    public Duration step(Instant now) {
        Instant before = database.autocommit(connection -> GuardedClock.read(connection, now)).minus(KEPT);
        database.update(DELETE_OLD_NEWS, before);
        int rows = database.inTransaction(connection -> Sql.run(connection, MARK_USED_UP, now, BATCH)
                + Sql.run(connection, DELETE_ENDED, before, BATCH)
                + Sql.run(connection, DELETE_USED_UP, before, BATCH));
        return rows >= BATCH ? Duration.ZERO : INTERVAL;
    }
}
