package apidrive.directory.dumps.catalog;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.job.Progress;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;

/** How the last backups went, and which one runs. Thread-safe. */
public record BackupStatus(Database database) {
    /** An SQL condition: the node has reported lately. It does so every few seconds. */
    public static final String IS_ALIVE = "alive_at BETWEEN now() - interval '1 min' AND now() + interval '1 min'";

    private static final int MAX_TEXT = 1_000;  // characters
    private static final String CREATE = "INSERT INTO directory.backup_status DEFAULT VALUES ON CONFLICT DO NOTHING";
    private static final String READ = """
            SELECT now(), run IS NOT NULL AND %s AS is_running, is_requested OR run IS NOT NULL AS is_wanted,
                   (sampled_at BETWEEN now() - interval '30 days' AND now()) IS NOT TRUE AS needs_sample, status.*
              FROM (SELECT) AS always LEFT JOIN directory.backup_status AS status ON true""".formatted(IS_ALIVE);
    private static final String SUCCEED = """
            UPDATE directory.backup_status SET good_point = ?, good_at = ?, good_location = left(?, ?), failure = NULL
            """;
    private static final String FAIL = "UPDATE directory.backup_status SET failure = left(?, ?)";
    private static final String FORGET = """
            UPDATE directory.backup_status
               SET sampled_at = NULL, good_at = CASE WHEN good_location <> ? THEN good_at END""";
    private static final String REQUEST = "UPDATE directory.backup_status SET is_requested = true";
    private static final String SAMPLE =
            "UPDATE directory.backup_status SET is_damaged = NOT ?, sampled_at = CASE WHEN ? THEN now() END";
    /** A time in the future counts as long ago, so a clock that is put right delays no backup. */
    private static final String CLAIM = """
            UPDATE directory.backup_status
               SET run = ?, started_at = now(), alive_at = now(), is_requested = false, done_bytes = 0, total_bytes = 0
             WHERE CASE WHEN run IS NOT NULL THEN NOT %s
                        ELSE is_requested OR (started_at BETWEEN ? AND now()) IS NOT TRUE
                             OR must_repeat AND alive_at < now() - interval '1 hour' END""".formatted(IS_ALIVE);
    private static final String RENEW =
            "UPDATE directory.backup_status SET alive_at = now(), done_bytes = ?, total_bytes = ? WHERE run = ?";
    private static final String END =
            "UPDATE directory.backup_status SET run = NULL, alive_at = now(), must_repeat = ? WHERE run = ?";
    private static final String CLAIM_MAIL = """
            UPDATE directory.backup_status SET mailed_at = now()
             WHERE (mailed_at BETWEEN now() - interval '7 days' AND now()) IS NOT TRUE""";
    private static final String FORGET_MAIL =
            "UPDATE directory.backup_status SET mailed_at = NULL WHERE mailed_at IS NOT NULL";

    /**
     * The row at the time {@code now} of the database.
     *
     * @param failure  why the last backup was not good
     * @param isWanted whether a backup runs, or waits for a node
     */
    public record State(Instant now, Optional<GoodBackup> lastGood, Optional<String> failure, boolean isWanted,
            Optional<Progress> running, Optional<Instant> sampledAt, boolean needsSample, boolean isDamaged) {
    }

    public State read() {
        return database.first(READ, BackupStatus::state).orElseThrow();
    }

    public void recordSuccess(GoodBackup backup) {
        update(SUCCEED, backup.point(), backup.time(), backup.location(), MAX_TEXT);
    }

    public void recordFailure(String reason) {
        update(FAIL, reason, MAX_TEXT);
    }

    public void recordSample(boolean isEqual) {
        update(SAMPLE, isEqual, isEqual);
    }

    /** Forgets the last sample, and the last good backup if it was in this location. */
    public void forget(String location) {
        update(FORGET, location);
    }

    /** Makes a backup due now. */
    public void request() {
        update(REQUEST);
    }

    /**
     * Begins a run if none is alive, and one is due: none has begun since {@code scheduledAt}, the last has failed an
     * hour ago or lost its node, or an administrator has asked. Returns whether the caller is to make the backup.
     */
    public boolean claim(UUID run, Instant scheduledAt) {
        return update(CLAIM, run, scheduledAt);
    }

    /** Keeps a run alive for a minute; returns false if it has ended, or another has taken over. */
    public boolean renew(UUID run, Progress progress) {
        return update(RENEW, progress.done(), progress.total(), run);
    }

    public void end(UUID run, boolean mustRepeat) {
        update(END, mustRepeat, run);
    }

    /** Returns true to one caller in a week, or until {@link #forgetMail}. */
    public boolean claimMail() {
        return update(CLAIM_MAIL);
    }

    public void forgetMail() {
        update(FORGET_MAIL);
    }

    private boolean update(String sql, Object... values) {
        return database.inTransaction(connection -> {
            Sql.run(connection, CREATE);  // a restore of the directory empties the table
            return Sql.run(connection, sql, values) > 0;
        });
    }

    private static State state(ResultSet row) throws SQLException {
        GoodBackup good = row.getObject("good_at") == null ? null : new GoodBackup(row.getInt("good_point"),
                Instants.instant(row, "good_at"), row.getString("good_location"));
        Progress running = !row.getBoolean("is_running") ? null
                : new Progress(row.getLong("done_bytes"), row.getLong("total_bytes"), "bytes");
        return new State(Instants.instant(row, "now"), Optional.ofNullable(good),
                Optional.ofNullable(row.getString("failure")), row.getBoolean("is_wanted"),
                Optional.ofNullable(running), Instants.nullable(row, row.findColumn("sampled_at")),
                row.getBoolean("needs_sample"), row.getBoolean("is_damaged"));
    }
}
