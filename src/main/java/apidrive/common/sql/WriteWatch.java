package apidrive.common.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Pattern;

/**
 * Notices whether the last transaction on a connection changed rows, without asking the server. It may miss a write,
 * such as one in a WITH clause or a function, but never reports one that did not happen. For one thread.
 */
final class WriteWatch implements AutoCloseable {
    private static final ThreadLocal<WriteWatch> CURRENT = new ThreadLocal<>();
    private static final Pattern WRITE = Pattern.compile("\\s*(INSERT|UPDATE|DELETE)\\b");

    private final Connection watched;
    private final WriteWatch outer = CURRENT.get();
    private boolean hasWritten;

    /** Watches the statements that this thread runs through {@link Sql}, until {@link #close}. */
    WriteWatch(Connection watched) {
        this.watched = watched;
        CURRENT.set(this);
    }

    /** Records a statement that has succeeded, and whether it changed or returned any row. */
    @SuppressWarnings("ReferenceEquality")  // this very connection
    static void record(Connection connection, String sql, boolean hasRows) throws SQLException {
        WriteWatch watch = CURRENT.get();
        if (watch != null && watch.watched == connection) {
            boolean hasWrittenBefore = watch.hasWritten && !connection.getAutoCommit();
            watch.hasWritten = hasWrittenBefore || hasRows && WRITE.matcher(sql).lookingAt();
        }
    }

    boolean hasWritten() {
        return hasWritten;
    }

    @Override
    public void close() {
        CURRENT.set(outer);
    }
}
