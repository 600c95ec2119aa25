package apidrive.common.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * Runs work on a connection. Holds the connection only during that work, not for a whole request. Thread-safe.
 *
 * <p>A transaction that failed {@link SqlFailure#mayHaveCommitted may have committed}. No commit is ever cancelled,
 * because PostgreSQL would make it visible before a standby has it.
 */
public final class Database {
    /** How often a transaction runs at most. The loser of a deadlock or of a race usually needs two attempts. */
    public static final int ATTEMPTS = 4;
    /** After a migration, each connection of a pool may fail once, and the driver then drops its cached plans. */
    private static final int STALE_PLAN_ATTEMPTS = 100;

    /** Work that uses a connection. It runs again from the start if its transaction is retried. */
    @FunctionalInterface
    public interface Work<T> {
        T on(Connection connection) throws SQLException;
    }

    /**
     * Disables sequential scans. Also disables JIT: an unavoidable scan now gets a huge cost estimate, which would
     * trigger compilation on every run.
     */
    private static final String BY_INDEX =
            "SELECT set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true)";
    private static final String SNAPSHOT = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY";

    /** Work without a result. It runs again from the start if its transaction is retried. */
    @FunctionalInterface
    public interface Step {
        void on(Connection connection) throws SQLException;
    }

    /** Lends a connection, which the caller closes. */
    @FunctionalInterface
    public interface Connections {
        Connection open() throws SQLException;
    }

    /** Hears of the end of each work, on its thread and before its connection is returned. */
    @FunctionalInterface
    public interface Listener {
        /** {@code hasWritten} says whether the work succeeded, and its last transaction committed changed rows. */
        void workEnded(boolean hasWritten);
    }

    /** Runs each work with its connection, possibly after a wait. */
    public interface Limit {
        <T> T run(Supplier<T> work);

        /**
         * Runs work that leaves nothing behind if it fails. If the limit passes it a timeout for locks, and that
         * expires, the limit may run it again.
         */
        default <T> T runRepeatable(Function<Optional<Duration>, T> work) {
            return run(() -> work.apply(Optional.empty()));
        }
    }

    private record NestedLimits(Limit outer, Limit inner) implements Limit {
        @Override
        public <T> T run(Supplier<T> work) {
            return outer.run(() -> inner.run(work));
        }

        @Override
        public <T> T runRepeatable(Function<Optional<Duration>, T> work) {
            return outer.runRepeatable(first -> inner.runRepeatable(second -> work.apply(second.or(() -> first))));
        }
    }

    private final Connections connections;
    private final Limit limit;
    private final Optional<Step> beforeCommit;
    private final Listener listener;

    public Database(DataSource source) {
        this(source::getConnection, Supplier::get, Optional.empty(), _ -> { });
    }

    private Database(Connections connections, Limit limit, Optional<Step> beforeCommit, Listener listener) {
        this.limit = limit;
        this.connections = connections;
        this.beforeCommit = beforeCommit;
        this.listener = listener;
    }

    public static Database of(Connections connections) {
        return new Database(connections, Supplier::get, Optional.empty(), _ -> { });
    }

    public Database withListener(Listener next) {
        return new Database(connections, limit, beforeCommit, next);
    }

    /** Returns this database for work that must pass {@code outer}, and then any limit that it has already. */
    public Database withLimit(Limit outer) {
        return new Database(connections, new NestedLimits(outer, limit), beforeCommit, listener);
    }

    /**
     * Returns this database with a check that runs last in each transaction, and rolls it back by throwing. There,
     * the work of {@link #autocommit} is one transaction.
     */
    public Database withCheckBeforeCommit(Step check) {
        return new Database(connections, limit, Optional.of(check), listener);
    }

    /** Runs a transaction at READ COMMITTED. Commits if {@code work} returns, and rolls back if it throws. */
    public <T> T inTransaction(Work<T> work) {
        for (int attempt = 1; ; attempt++) {
            try {
                return limit.runRepeatable(lockTimeout -> attempt(lockTimeout, work));
            } catch (SqlFailure failure) {
                boolean isRepeated = failure.isStalePlan() ? attempt < STALE_PLAN_ATTEMPTS
                        : failure.isWorthRetrying() && attempt < ATTEMPTS;
                if (!isRepeated) {
                    throw failure;
                }
            }
        }
    }

    /** Runs {@link #inTransaction a transaction} that has no result. */
    public void run(Step step) {
        inTransaction(connection -> {
            step.on(connection);
            return null;
        });
    }

    /**
     * Runs a transaction in which the planner avoids sequential scans. Use it for tables that stay empty for a long
     * time and then fill within seconds. A plan that was cached while such a table was empty would scan it for each
     * lookup, until the statistics are updated a minute or more later.
     */
    public <T> T inTransactionByIndex(Work<T> work) {
        return inTransaction(BY_INDEX, work);
    }

    /** Runs {@link #inTransactionByIndex such a transaction} that has no result. */
    public void runByIndex(Step step) {
        run(connection -> {
            configure(connection, BY_INDEX);
            step.on(connection);
        });
    }

    /** Reads like {@link #inTransactionByIndex}, but all statements see the database as it was at one moment. */
    public <T> T inSnapshot(Work<T> work) {
        return inTransaction(SNAPSHOT + "; " + BY_INDEX, work);
    }

    private <T> T inTransaction(String settings, Work<T> work) {
        return inTransaction(connection -> {
            configure(connection, settings);
            return work.on(connection);
        });
    }

    private static void configure(Connection connection, String settings) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(settings);
        }
    }

    /** Runs each statement of {@code work} in its own transaction. */
    public <T> T autocommit(Work<T> work) {
        return limit.run(() -> autocommit(Optional.empty(), work));
    }

    /** A check or a timeout needs a transaction. */
    private <T> T autocommit(Optional<Duration> lockTimeout, Work<T> work) {
        return beforeCommit.isPresent() || lockTimeout.isPresent() ? attempt(lockTimeout, work) : onConnection(work);
    }

    /** Runs one query in its own transaction; returns all rows. */
    public <T> List<T> rows(String sql, Sql.Reader<T> reader, Object... values) {
        return statement(sql, connection -> Sql.rows(connection, sql, reader, values));
    }

    /** Runs one query in its own transaction; returns the first row, or empty if there is none. */
    public <T> Optional<T> first(String sql, Sql.Reader<T> reader, Object... values) {
        return statement(sql, connection -> Sql.first(connection, sql, reader, values));
    }

    /** Runs one statement in its own transaction; returns how many rows it changed. */
    public int update(String sql, Object... values) {
        return statement(sql, connection -> Sql.run(connection, sql, values));
    }

    /** One statement can always be repeated. But a plain SELECT waits for no writer, so it needs no lock timeout. */
    private <T> T statement(String sql, Work<T> work) {
        return sql.startsWith("SELECT") ? autocommit(work)
                : limit.runRepeatable(lockTimeout -> autocommit(lockTimeout, work));
    }

    private Connection connect() {
        try {
            return connections.open();
        } catch (SQLException e) {
            throw SqlFailure.noConnection(e);
        }
    }

    private <T> T onConnection(Work<T> work) {
        try (Connection connection = connect(); WriteWatch watch = new WriteWatch(connection)) {
            boolean hasWritten = false;
            try {
                T result = leavingStandby(connection, work);
                hasWritten = watch.hasWritten();
                return result;
            } finally {
                listener.workEnded(hasWritten);
            }
        } catch (SQLException e) {
            throw new SqlFailure(e);
        }
    }

    /** A connection to PgBouncer outlives its server's change to a standby. A new one finds the primary. */
    private static <T> T leavingStandby(Connection connection, Work<T> work) throws SQLException {
        try {
            return work.on(connection);
        } catch (SQLException e) {
            if (SqlFailure.READ_ONLY.equals(e.getSQLState())) {
                discard(connection);
            }
            throw e;
        }
    }

    private <T> T attempt(Optional<Duration> lockTimeout, Work<T> work) {
        return onConnection(connection -> {
            connection.setAutoCommit(false);
            boolean done = false;
            try {
                if (lockTimeout.isPresent()) {
                    configure(connection, "SET LOCAL lock_timeout = " + lockTimeout.get().toMillis());
                }
                T result = work.on(connection);
                if (beforeCommit.isPresent()) {
                    beforeCommit.get().on(connection);
                }
                Commits.commit(connection);
                done = true;
                return result;
            } finally {
                if (!done) {
                    rollBack(connection);
                }
                restoreAutoCommit(connection);
            }
        });
    }

    /** Rolls back, or discards the connection if that fails, so that the caller sees the original failure. */
    private static void rollBack(Connection connection) {
        try {
            connection.rollback();
        } catch (SQLException _) {
            discard(connection);
        }
    }

    private static void restoreAutoCommit(Connection connection) {
        try {
            connection.setAutoCommit(true);
        } catch (SQLException _) {
            discard(connection);
        }
    }

    private static void discard(Connection connection) {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            throw new IllegalStateException("a broken connection could not be closed", e);
        }
    }
}
