package apidrive.failures;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import apidrive.common.sql.Database;
import apidrive.http.auth.NodeSessions;
import apidrive.postgres.embedded.EmbeddedDatabase;

/**
 * The copies on each node, read directly from its PostgreSQL so that the check does not rely on the node's code. A
 * copy is intact if its bytes match its digest and the digest matches its id.
 */
record StoredCopies(List<Set<String>> intact, long damaged, long hints) {
    private static final String CHECK_COPIES = """
            SELECT chunk.id,
                   sha256(chunk_data.data) = chunk.digest
                   AND left(encode(chunk.digest, 'hex'), 12) = left(replace(chunk.id::text, '-', ''), 12) AS intact
              FROM apidrive.chunk LEFT JOIN apidrive.chunk_data USING (id, expiry_partition)
             WHERE (chunk.is_pinned OR chunk.leased_until > now()) AND chunk.damaged_at IS NULL""";
    private static final String COUNT_HINTS = "SELECT count(*) FROM apidrive.heal";
    private static final String SELF = "SELECT id FROM apidrive.node";

    /** Reads the copies of all nodes; each node and its database must be running. */
    static StoredCopies of(Collection<ClusterNode> nodes) throws SQLException {
        List<Set<String>> intact = new ArrayList<>();
        long damaged = 0;
        long hints = 0;
        for (ClusterNode node : nodes) {
            Set<String> ids = new HashSet<>();
            try (Connection connection = connect(node); Statement statement = connection.createStatement()) {
                try (ResultSet rows = statement.executeQuery(CHECK_COPIES)) {
                    while (rows.next()) {
                        if (rows.getBoolean("intact")) {
                            ids.add(rows.getString("id"));
                        } else {
                            damaged++;
                        }
                    }
                }
                try (ResultSet row = statement.executeQuery(COUNT_HINTS)) {
                    row.next();
                    hints += row.getLong(1);
                }
            }
            intact.add(ids);
        }
        return new StoredCopies(intact, damaged, hints);
    }

    /** The node's own id. */
    static String idOf(ClusterNode node) throws SQLException {
        try (Connection connection = connect(node); Statement statement = connection.createStatement();
             ResultSet row = statement.executeQuery(SELF)) {
            row.next();
            return row.getString(1);
        }
    }

    /** Creates an administrator's token directly in the database, as the command line does. */
    static String adminToken(ClusterNode node) {
        return new NodeSessions(Database.of(() -> connect(node))).open().secret().text();
    }

    /** Counts the given chunks that have fewer than {@code wanted} intact copies in the cluster. */
    long countUnderReplicated(Collection<String> chunks, int wanted) {
        Map<String, Integer> copies = new HashMap<>();
        intact.forEach(ids -> ids.forEach(id -> copies.merge(id, 1, Integer::sum)));
        return chunks.stream().filter(id -> copies.getOrDefault(id, 0) < wanted).count();
    }

    private static Connection connect(ClusterNode node) throws SQLException {
        EmbeddedDatabase.Running running = node.database()
                .orElseThrow(() -> new SQLException("node " + node.number() + " does not run"));
        return DriverManager.getConnection(running.jdbcUrl(), EmbeddedDatabase.RUNNER, running.password());
    }
}
