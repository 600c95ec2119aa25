package apidrive.testing;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * Keeps one connection open between statements, because a new one costs far more than a usual statement. Unlike a
 * pool, it never connects in the background, and fails at once if the database refuses connections. Thread-safe.
 */
final class ReusedConnection {
    private final DataSource source;
    private final AtomicReference<Connection> idle = new AtomicReference<>();

    ReusedConnection(DataSource source) {
        this.source = source;
    }

    /** Runs {@code work} with autocommit, in a clean session. Throws IllegalStateException if it fails. */
    <T> T run(Database.Work<T> work) {
        try {
            Connection connection = acquire();
            try {
                return work.on(connection);
            } finally {
                close(idle.getAndSet(connection));
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Closes the idle connection. The next statement opens a new one. */
    void disconnect() {
        close(idle.getAndSet(null));
    }

    private Connection acquire() throws SQLException {
        Connection connection = idle.getAndSet(null);
        if (connection != null) {
            try {
                Sql.run(connection, "DISCARD ALL");
                return connection;
            } catch (SQLException endedByATest) {
                close(connection);
            }
        }
        return source.getConnection();
    }

    private static void close(Connection connection) {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
