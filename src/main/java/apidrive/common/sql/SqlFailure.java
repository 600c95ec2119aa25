package apidrive.common.sql;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;

import com.google.common.base.Throwables;

/**
 * A statement failed. Its SQLSTATE says why (PostgreSQL manual, appendix A). Neither the message nor the cause
 * contains bound values, so both are safe to log.
 */
public final class SqlFailure extends RuntimeException {
    public static final String UNDEFINED_TABLE = "42P01";
    public static final String LOCK_NOT_AVAILABLE = "55P03";
    public static final String SERIALIZATION_FAILURE = "40001";
    public static final String QUERY_CANCELED = "57014";
    public static final String DISK_FULL = "53100";
    static final String READ_ONLY = "25006";
    private static final String DEADLOCK_DETECTED = "40P01";
    private static final String FOREIGN_KEY_VIOLATION = "23503";
    private static final String UNIQUE_VIOLATION = "23505";

    private static final String FEATURE_NOT_SUPPORTED = "0A000";
    private static final String CONNECTION_EXCEPTION = "08000";
    private static final String IDLE_IN_TRANSACTION = "25P03";
    private static final String DATA_CORRUPTED = "XX001";
    private static final String INDEX_CORRUPTED = "XX002";

    private final String sqlState;
    private final boolean hadConnection;

    public SqlFailure(SQLException cause) {
        this(cause, true);
    }

    private SqlFailure(SQLException cause, boolean hadConnection) {
        super(firstLine(cause), withoutValues(cause));
        this.sqlState = hadConnection ? sqlStateOf(cause) : CONNECTION_EXCEPTION;
        this.hadConnection = hadConnection;
    }

    /** A failure to get a connection. It has SQLSTATE 08000, regardless of what the pool reports. */
    public static SqlFailure noConnection(SQLException cause) {
        return new SqlFailure(cause, false);
    }

    /** False after {@link #noConnection}, when nothing was sent. The SQLSTATE alone does not prove that. */
    public boolean hadConnection() {
        return hadConnection;
    }

    /** Whether the SQLSTATE is this one. */
    public boolean is(String state) {
        return sqlState.equals(state);
    }

    /** Whether the SQLSTATE is of class 23, "integrity constraint violation". */
    public boolean isConstraintViolation() {
        return sqlState.startsWith("23");
    }

    /** Whether the server found corrupt data (class XX). */
    public boolean isCorruption() {
        return sqlState.startsWith("XX");
    }

    /** Returns the result of {@code work}; empty if it fails because the server found corrupt data. */
    public static <T> Optional<T> unlessCorrupt(Supplier<T> work) {
        try {
            return Optional.of(work.get());
        } catch (SqlFailure failure) {
            if (!failure.isCorruption()) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /**
     * Whether the database cannot be used now but may be later: no connection (08), lack of resources such as disk
     * space (53), stopped, starting, or a statement that took too long (57), read-only after a failover (25006), or a
     * transaction that was idle for too long (25P03).
     */
    public boolean isOutage() {
        return sqlState.startsWith("08") || sqlState.startsWith("53") || sqlState.startsWith("57")
                || is(READ_ONLY) || is(IDLE_IN_TRANSACTION);
    }

    /** Whether the outcome is unknown: an outage that began when the statement or commit may have been sent. */
    public boolean mayHaveCommitted() {
        return isOutage() && !is(CONNECTION_EXCEPTION) && !is(READ_ONLY);
    }

    /**
     * Whether {@code thrown} or a cause says that the database is unavailable: no connection, stopped, starting, or
     * read-only.
     */
    public static boolean isUnavailable(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            String state = sqlStateOf(cause);
            if (state.startsWith("08") || state.startsWith("57P") || state.equals(READ_ONLY)) {
                return true;
            }
        }
        return false;
    }

    /** Whether {@code thrown} or a cause says that a page of a table (XX001) or of an index (XX002) is damaged. */
    public static boolean isDamagedPage(Throwable thrown) {
        return Throwables.getCausalChain(thrown).stream().map(SqlFailure::sqlStateOf)
                .anyMatch(state -> state.equals(DATA_CORRUPTED) || state.equals(INDEX_CORRUPTED));
    }

    private static String sqlStateOf(Throwable thrown) {
        if (thrown instanceof SqlFailure failure) {
            return failure.sqlState;
        }
        return thrown instanceof SQLException sql && sql.getSQLState() != null ? sql.getSQLState() : "";
    }

    /** Whether a retry may succeed: the transaction lost a deadlock, or raced with an insert or delete. */
    public boolean isWorthRetrying() {
        return is(SERIALIZATION_FAILURE) || is(DEADLOCK_DETECTED) || is(FOREIGN_KEY_VIOLATION) || is(UNIQUE_VIOLATION);
    }

    /** Whether the statement gave up on a lock, or lost a deadlock. */
    boolean isLockConflict() {
        return is(LOCK_NOT_AVAILABLE) || is(DEADLOCK_DETECTED);
    }

    /** Whether this may be "cached plan must not change result type": a migration has added a column to the result. */
    boolean isStalePlan() {
        return is(FEATURE_NOT_SUPPORTED);
    }

    /** The failure of a statement in {@code thrown} or its causes; empty if there is none. */
    public static Optional<SqlFailure> findIn(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof SqlFailure failure) {
                return Optional.of(failure);
            }
        }
        return Optional.empty();
    }

    /** Copies an exception, omitting the detail lines, which contain row values, and the SQL of a failed batch. */
    private static SQLException withoutValues(SQLException thrown) {
        SQLException copy = new SQLException(firstLine(thrown), thrown.getSQLState(), unwrapBatch(thrown).getCause());
        copy.setStackTrace(thrown.getStackTrace());
        return copy;
    }

    private static String firstLine(SQLException thrown) {
        return String.valueOf(unwrapBatch(thrown).getMessage()).split("\n", 2)[0];
    }

    /** Unwraps a batch failure to the exception of its failed statement; returns other exceptions unchanged. */
    private static SQLException unwrapBatch(SQLException thrown) {
        return thrown instanceof BatchUpdateException && thrown.getNextException() != null ? thrown.getNextException()
                : thrown;
    }
}
