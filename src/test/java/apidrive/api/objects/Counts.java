package apidrive.api.objects;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import apidrive.common.sql.Sql;
import apidrive.postgres.embedded.EmbeddedDatabase;

/** Queries the counters and rows in the embedded PostgreSQL of a running node. */
public final class Counts {
    static final String CHUNKS = "SELECT count(*) FROM apidrive.chunk";
    static final String PINS = "SELECT count(*) FROM apidrive.pin";
    static final String DEFERRED_DELETES = "SELECT deferred_deletes FROM apidrive_view.slots";
    /** Bytes without a chunk, or chunks without bytes. */
    static final String STRAY = """
            SELECT count(*) FROM apidrive.chunk FULL JOIN apidrive.chunk_data USING (id)
             WHERE chunk.id IS NULL
                   AND NOT EXISTS (SELECT FROM apidrive.deferred_delete WHERE deferred_delete.id = chunk_data.id)
                OR chunk_data.id IS NULL""";

    private final Path data;

    public Counts(Path data) {
        this.data = data;
    }

    /** Returns the queries for the node's second server, which has the directory. */
    public Counts ofDirectory() {
        return new Counts(data.resolve("directory"));
    }

    /** The first column of all rows. */
    public List<String> texts(String sql) throws SQLException {
        try (Connection connection = connect()) {
            return Sql.rows(connection, sql, row -> row.getString(1));
        }
    }

    public Connection connect() throws SQLException {
        EmbeddedDatabase.Running running = EmbeddedDatabase.ofRunningNode(data).orElseThrow();
        return DriverManager.getConnection(running.jdbcUrl(), EmbeddedDatabase.RUNNER, running.password());
    }

    /** The first column of the first row. */
    public long number(String sql) throws SQLException {
        try (Connection connection = connect();
             Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }
}
