package apidrive.postgres.failover;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;
import javax.sql.DataSource;

import apidrive.common.sql.Sql;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection that is opened when it is needed, and again after a failure. Only {@link #close} is thread-safe. */
final class Session implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    private final Supplier<DataSource> source;
    private volatile Optional<Connection> connection = Optional.empty();

    Session(Supplier<DataSource> source) {
        this.source = source;
    }

    Connection connection() throws SQLException {
        Optional<Connection> open = connection;
        if (open.isEmpty() || open.get().isClosed()) {
            open = Optional.of(source.get().getConnection());
            connection = open;
        }
        return open.get();
    }

    /** Runs a query that returns one row. */
    <T> T one(String sql, Sql.Reader<T> reader, Object... values) throws SQLException {
        return Sql.first(connection(), sql, reader, values).orElseThrow();
    }

    /** Ends the connection at once, also while a statement waits. The next call opens another. */
    @Override
    public void close() {
        try {
            Optional<Connection> open = connection;
            if (open.isPresent()) {
                open.get().abort(Runnable::run);
            }
        } catch (SQLException e) {
            LOG.debug("connection could not be aborted", e);
        }
    }
}
