package apidrive.directory.files.change;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Sql;
import apidrive.directory.files.space.SpaceLock;

/**
 * Writes the rows of the changes in one transaction. For one thread.
 *
 * <p>In a {@linkplain SharedTransactions shared transaction} it collects them, so that a few statements write the rows
 * of many changes. It stops collecting when a change asks for the connection, because the statements of that change
 * must see all earlier rows.
 */
final class RowWriter {
    /** Undoes {@link SpaceLock#acquireForSeveral}, whose generic plans suit only the statements for collected rows. */
    private static final String USUAL_PLANS = "SET LOCAL plan_cache_mode TO DEFAULT";

    private final Connection connection;
    private final ChangeTime time;
    private final List<PendingRows> collected = new ArrayList<>();
    private boolean isCollecting;

    private RowWriter(Connection connection, ChangeTime time, boolean isCollecting) {
        this.connection = connection;
        this.time = time;
        this.isCollecting = isCollecting;
    }

    /** Returns a writer for a transaction with one change, which writes all rows at once. */
    static RowWriter immediate(Connection connection, ChangeTime time) {
        return new RowWriter(connection, time, false);
    }

    /** Returns a writer for a shared transaction, which must {@link #flush} it. */
    static RowWriter collecting(Connection connection, ChangeTime time) {
        return new RowWriter(connection, time, true);
    }

    ChangeTime time() {
        return time;
    }

    /** If true, no row has been written yet. */
    boolean isCollecting() {
        return isCollecting;
    }

    void write(PendingRows rows) throws SQLException {
        if (isCollecting) {
            collected.add(rows);
        } else {
            rows.write(connection, time);
        }
    }

    /** Returns the connection, on which all rows so far have been written. */
    Connection connection() throws SQLException {
        if (isCollecting) {
            flush();
            Sql.run(connection, USUAL_PLANS);
        }
        return connection;
    }

    /** Returns a mark for {@link #discardSince}. */
    int mark() {
        return collected.size();
    }

    /** Forgets the rows that were collected after a {@link #mark}. */
    void discardSince(int mark) {
        collected.subList(mark, collected.size()).clear();
    }

    /** Writes the collected rows, and stops collecting. */
    void flush() throws SQLException {
        isCollecting = false;
        Optional<PendingRows> all = collected.stream().reduce(PendingRows::addAll);
        collected.clear();
        if (all.isPresent()) {
            all.get().write(connection, time);
        }
    }
}
