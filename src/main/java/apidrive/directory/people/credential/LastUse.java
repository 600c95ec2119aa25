package apidrive.directory.people.credential;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;

import apidrive.common.sql.Database;

/**
 * A session or credential that a request has sent. Its column {@code used_at} is written at most once in
 * {@link #PRECISION}, so that most requests only read.
 */
record LastUse<T>(T found, boolean isRecorded) {
    static final Duration PRECISION = Duration.ofMinutes(1);
    private static final String IS_RECENT = "used_at > now() - interval '" + PRECISION + "'";
    /** The column that {@link #of} reads. */
    static final String COLUMN = IS_RECENT + " AS was_just_used";

    static <T> LastUse<T> of(T found, ResultSet row) throws SQLException {
        return new LastUse<>(found, row.getBoolean("was_just_used"));
    }

    /** Returns the statement that records a use in this table. Its parameter is the id. */
    static String update(String table) {
        return "UPDATE directory.%s SET used_at = now() WHERE id = ? AND (%s) IS NOT TRUE".formatted(table, IS_RECENT);
    }

    /** Runs an {@link #update} unless the use is recorded, and returns the session or credential. */
    T record(Database database, String update, UUID id) {
        if (!isRecorded) {
            database.update(update, id);
        }
        return found;
    }
}
