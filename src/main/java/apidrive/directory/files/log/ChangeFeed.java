package apidrive.directory.files.log;

import static apidrive.common.problem.Problem.CURSOR_BEFORE_RESTORE;
import static apidrive.common.problem.Problem.CURSOR_OF_OTHER_FILES;
import static apidrive.common.problem.Problem.CURSOR_TOO_OLD;
import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Digest;
import apidrive.directory.base.right.Caller;

/** Returns the changes of a space that follow a cursor, each once and in order. Thread-safe. */
public final class ChangeFeed {
    private static final int MAX_SCANNED = 10_000;  // rows for one answer, of which a recipient may see none
    private static final int HASH_DIGITS = 16;
    private static final String HEAD = "SELECT COALESCE(max(position), 0) FROM directory.change WHERE space = ?";
    private static final String IS_CHANGED = "SELECT (%s) <> ? OR directory.has_waiting_rows(?)".formatted(HEAD);
    private static final String COUNT =
            "SELECT count(*) FROM directory.change WHERE space = ? AND position > ? AND position <= ?";
    private static final String EPOCH = "SELECT concat(id, ' ', epoch) FROM directory.identity";
    private static final String STAMP = """
            SELECT concat(number, ' ', extract(epoch FROM logged_at)) FROM directory.change
             WHERE space = ? AND position = ?""";
    private static final String START_OVER = "; ask for a new cursor, and then list the files again";

    /**
     * A place in the log. Its parts other than the position are hashes, and give no rights.
     *
     * @param scope names the space, and the part of it that the caller may see
     * @param epoch names the directory, and changes when that is restored
     * @param stamp names the row at the position. After a failover that has lost changes, another row can be there
     */
    public record Cursor(long position, String scope, String epoch, String stamp) {
        private static final Pattern TEXT = Pattern.compile("(\\d{1,18})" + "-([0-9a-f]{16})".repeat(3));

        /** Reads {@link #toString}. Throws MALFORMED. */
        public static Cursor parse(String text) {
            Matcher parts = TEXT.matcher(text);
            if (!parts.matches()) {
                throw MALFORMED.because("cursor is not the Cursor of an earlier answer");
            }
            return new Cursor(Long.parseLong(parts.group(1)), parts.group(2), parts.group(3), parts.group(4));
        }

        @Override
        public String toString() {
            return position + "-" + scope + "-" + epoch + "-" + stamp;
        }
    }

    /** Some changes, and the cursor that follows them. {@code hasMore} can be true although there are none. */
    public record Batch(int space, List<LoggedChange> changes, Cursor cursor, boolean hasMore) {
        /** Whether the caller has already had all changes. */
        public boolean isIdle() {
            return changes.isEmpty() && !hasMore;
        }
    }

    private final Database database;

    public ChangeFeed(Database database) {
        this.database = database;
    }

    /**
     * Returns the next changes that the caller {@linkplain VisibleLog may see}; without a cursor, only the current
     * cursor. Throws FILE_NOT_FOUND if the caller may see nothing in the space, CURSOR_TOO_OLD, CURSOR_BEFORE_RESTORE
     * and CURSOR_OF_OTHER_FILES.
     */
    public Batch read(String space, Caller caller, Optional<Cursor> after, PageLimit limit) {
        database.inSnapshot(connection -> visibleLog(connection, space, caller));  // strangers fold nothing
        boolean isCurrent = Fold.catchUp(database, space);
        return database.inSnapshot(connection -> {
            VisibleLog log = visibleLog(connection, space, caller);
            long head = Sql.first(connection, HEAD, row -> row.getLong(1), log.space()).orElseThrow();
            Cursor newest = new Cursor(head, abbreviate(log.scope(connection)),
                    hash(Sql.first(connection, EPOCH, row -> row.getString(1)).orElse("")),
                    stamp(connection, log, head).orElseThrow());
            if (after.isEmpty()) {
                return new Batch(log.space(), List.of(), newest, false);
            }
            long end = Math.min(head, after.get().position() + MAX_SCANNED);
            requireValid(connection, log, after.get(), end, newest);
            Page<LoggedChange> page = log.page(connection, limit,
                    "AND position > ? AND position <= ? ORDER BY position", after.get().position(), end);
            long last = page.continuesAfter().map(LoggedChange::position).orElse(end);
            return new Batch(log.space(), page.items(),
                    new Cursor(last, newest.scope(), newest.epoch(), stamp(connection, log, last).orElseThrow()),
                    last < head || !isCurrent && last > after.get().position());
        });
    }

    /** Whether the space may have changed since an {@linkplain Batch#isIdle idle} batch. Runs one short query. */
    public boolean isChanged(Batch idle) {
        return database.inSnapshot(connection -> Sql.first(connection, IS_CHANGED, row -> row.getBoolean(1),
                idle.space(), idle.cursor().position(), idle.space()).orElseThrow());
    }

    private static VisibleLog visibleLog(Connection connection, String space, Caller caller) throws SQLException {
        return VisibleLog.of(connection, space, caller)
                .orElseThrow(() -> FILE_NOT_FOUND.because("there is no space '" + space + "'"));
    }

    /** Checks that the log still has the cursor's row, and all that follow it up to {@code end}. */
    private static void requireValid(Connection connection, VisibleLog log, Cursor cursor, long end, Cursor newest)
            throws SQLException {
        if (!cursor.epoch().equals(newest.epoch())) {
            throw restored();
        }
        if (!cursor.scope().equals(newest.scope())) {
            throw CURSOR_OF_OTHER_FILES.because("the cursor is for another space or other rights, or something that "
                    + "is shared with you has come, gone or moved" + START_OVER);
        }
        Optional<String> stamp = stamp(connection, log, cursor.position());
        if (cursor.position() > newest.position() || stamp.isPresent() && !stamp.get().equals(cursor.stamp())) {
            throw restored();
        }
        long rows = Sql.first(connection, COUNT, row -> row.getLong(1), log.space(), cursor.position(), end)
                .orElseThrow();
        if (stamp.isEmpty() || rows < end - cursor.position()) {
            throw CURSOR_TOO_OLD.because("the log no longer has all changes since this cursor" + START_OVER);
        }
    }

    private static RuntimeException restored() {
        return CURSOR_BEFORE_RESTORE.because("the directory has gone back to an earlier state" + START_OVER);
    }

    /** Empty if the log has no such row. Position 0 is the start of the log. */
    private static Optional<String> stamp(Connection connection, VisibleLog log, long position) throws SQLException {
        return position == 0 ? Optional.of(hash(""))
                : Sql.first(connection, STAMP, row -> hash(row.getString(1)), log.space(), position);
    }

    private static String hash(String text) {
        return abbreviate(Digest.ofText(text));
    }

    private static String abbreviate(Digest digest) {
        return digest.toString().substring(0, HASH_DIGITS);
    }
}
