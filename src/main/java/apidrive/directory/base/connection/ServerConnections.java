package apidrive.directory.base.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import org.postgresql.core.BaseConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lends only connections to one given server. With several hosts in its URL, a pool also connects to a former primary
 * that is cut off from its standbys, and that would answer with old rights. Thread-safe.
 */
final class ServerConnections {
    private static final Logger LOG = LoggerFactory.getLogger(ServerConnections.class);
    private static final String SERVER = "SELECT pg_postmaster_start_time()";
    private static final int MAX_ATTEMPTS = 256;  // more than a pool has connections, which may all be aborted

    private final Database.Connections pool;
    /** The server of each physical connection, whether it is lent or idle. */
    private final Map<Connection, Instant> servers = new WeakHashMap<>();

    ServerConnections(Database.Connections pool) {
        this.pool = pool;
    }

    /** Returns a connection to the server that started at {@code server}. */
    Connection open(Instant server) throws SQLException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Connection connection = pool.open();
            Optional<Instant> found = serverOf(connection);
            if (found.equals(Optional.of(server))) {
                return connection;
            }
            discard(connection);
            if (found.isPresent()) {
                break;
            }
        }
        throw new SQLException("the connection leads to another server than the last heartbeat", "08000");
    }

    /** Ends all connections, and with them the statements that wait for an answer. */
    void abortAll() {
        List<Connection> all;
        synchronized (servers) {
            all = new ArrayList<>(servers.keySet());
            servers.clear();
        }
        all.forEach(ServerConnections::abort);
    }

    /** Returns empty if the connection is broken. Costs a statement only at the first use of a connection. */
    private Optional<Instant> serverOf(Connection connection) {
        try {
            Connection physical = connection.unwrap(BaseConnection.class);
            synchronized (servers) {
                Optional<Instant> known = Optional.ofNullable(servers.putIfAbsent(physical, Instant.MIN));
                if (known.isPresent()) {
                    return known;
                }
            }
            Instant server = Sql.first(connection, SERVER, row -> Instants.instant(row, 1)).orElseThrow();
            synchronized (servers) {
                servers.replace(physical, server);
            }
            return Optional.of(server);
        } catch (SQLException _) {
            return Optional.empty();
        }
    }

    /** The pool drops a connection when a call on it has failed. */
    private static void discard(Connection connection) {
        abort(connection);
        try (connection) {
            connection.getAutoCommit();
        } catch (SQLException _) {
            LOG.debug("connection to the directory discarded");
        }
    }

    private static void abort(Connection connection) {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            LOG.debug("connection to the directory could not be aborted", e);
        }
    }
}
