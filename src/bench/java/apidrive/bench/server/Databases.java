package apidrive.bench.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;

import apidrive.common.sql.Database;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import apidrive.postgres.embedded.EmbeddedDatabase;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

/** The embedded PostgreSQL server of a benchmark run, with one database for each participant. */
public final class Databases implements AutoCloseable {
    private static final String SUPERUSER = "postgres";

    private final Path folder;
    private EmbeddedDatabase server;

    public Databases(Path folder) throws SQLException {
        this.folder = folder;
        this.server = EmbeddedDatabase.start(folder);
        requireDurable();
    }

    /** Creates an empty database that a node's two roles can use. */
    public void create(String name) throws SQLException {
        execute(EmbeddedDatabase.NAME, "CREATE DATABASE " + name + " OWNER " + EmbeddedDatabase.OWNER);
    }

    /** Creates the database if it is missing; returns this object. */
    public Databases with(String name) throws SQLException {
        if (number(EmbeddedDatabase.NAME, "SELECT count(*) FROM pg_database WHERE datname = '" + name + "'") == 0) {
            create(name);
        }
        return this;
    }

    public void drop(String name) throws SQLException {
        execute(EmbeddedDatabase.NAME, "DROP DATABASE IF EXISTS " + name + " WITH (FORCE)");
    }

    public String jdbcUrl(String name) {
        return server.jdbcUrl().replaceFirst("/" + EmbeddedDatabase.NAME + "$", "/" + name);
    }

    /** Returns a file with the role's password, for the node's settings. */
    public Path passwordFile(String role) throws IOException {
        Path file = folder.resolve(role + ".password");
        return Files.exists(file) ? file : Files.writeString(file, server.password(role));
    }

    /** Restarts the server with {@code pg_stat_statements}, including planning times. */
    public Databases countStatements() throws SQLException {
        execute(EmbeddedDatabase.NAME, "ALTER SYSTEM SET shared_preload_libraries = 'pg_stat_statements'");
        server.close();
        server = EmbeddedDatabase.start(folder);
        execute(EmbeddedDatabase.NAME, "CREATE EXTENSION IF NOT EXISTS pg_stat_statements",
                "ALTER SYSTEM SET pg_stat_statements.track_planning = on", "SELECT pg_reload_conf()");
        return this;
    }

    /** Returns a pool whose connections are all opened in advance. */
    public HikariDataSource pool(String name, int connections) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(jdbcUrl(name));
        config.setUsername(EmbeddedDatabase.OWNER);
        config.setPassword(server.password(EmbeddedDatabase.OWNER));
        config.setMaximumPoolSize(connections);
        config.setMaxLifetime(0);
        config.addDataSourceProperty("prepareThreshold", "1");
        return new HikariDataSource(config);
    }

    /** Runs statements as superuser, each on its own. */
    public void execute(String name, String... statements) throws SQLException {
        try (Connection connection = superuser(name); Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Deletes all chunks of a node. */
    public void clear(String name) throws SQLException {
        execute(name, "TRUNCATE apidrive.chunk, apidrive.chunk_data, apidrive.pin, apidrive.deferred_delete",
                "TRUNCATE apidrive.chunk_sum, apidrive.chunk_change",
                "UPDATE apidrive.slot_shard SET room = 0, bytes = 0");
    }

    /** Flushes all pages, so that the next measurement does not pay for earlier writes. */
    public void checkpoint() throws SQLException {
        execute(EmbeddedDatabase.NAME, "CHECKPOINT");
    }

    /** Returns the size of the database on disk, after a checkpoint. */
    public long bytes(String name) throws SQLException {
        checkpoint();
        return number(name, "SELECT pg_database_size('" + name + "')");
    }

    /** Runs {@code query} as superuser and returns its single number. */
    public long number(String name, String query) throws SQLException {
        try (Connection connection = superuser(name); Statement statement = connection.createStatement();
             ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }

    /** Creates an administrator's token for the node that uses this database. */
    public String adminToken(String name) {
        try (HikariDataSource source = pool(name, 1)) {
            Database database = new Database(source);
            return database.inTransaction(connection ->
                    Credentials.create(connection, Credential.Draft.nodeToken("bench", true)).text());
        }
    }

    /** Returns the process id of the postmaster. */
    public long pid() throws IOException {
        try (var folders = Files.list(folder)) {
            Path data = folders.filter(path -> path.getFileName().toString().startsWith("pgdata-")).findFirst()
                    .orElseThrow();
            return Long.parseLong(Files.readAllLines(data.resolve("postmaster.pid")).get(0).strip());
        }
    }

    /** Returns the libpq environment variables that connect to the database as superuser. */
    public Map<String, String> environment(String name) {
        String address = jdbcUrl(name);
        return Map.of("PGHOST", "127.0.0.1", "PGPORT", address.replaceAll(".*:(\\d+)/.*", "$1"), "PGDATABASE", name,
                "PGUSER", SUPERUSER, "PGPASSWORD", server.password(SUPERUSER));
    }

    @Override
    public void close() {
        server.close();
    }

    /** Throws if the server does not flush commits: its rates would be meaningless. */
    private void requireDurable() throws SQLException {
        try (Connection connection = superuser(EmbeddedDatabase.NAME);
                Statement statement = connection.createStatement();
             ResultSet row = statement.executeQuery(
                     "SELECT current_setting('fsync'), current_setting('full_page_writes'), "
                     + "current_setting('synchronous_commit')")) {
            row.next();
            for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                if (!row.getString(i).equals("on")) {
                    throw new IllegalStateException("fsync, full_page_writes or synchronous_commit is off");
                }
            }
        }
    }

    public Connection superuser(String name) throws SQLException {
        return DriverManager.getConnection(jdbcUrl(name), SUPERUSER, server.password(SUPERUSER));
    }
}
