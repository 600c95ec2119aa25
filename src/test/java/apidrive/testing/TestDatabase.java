package apidrive.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.sql.DataSource;

import apidrive.chunk.Lease;
import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.common.job.Background;
import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A database for one test, on a real PostgreSQL that all tests of this JVM share. It has an owner role and a runner
 * role, as in production. The server's time zone deliberately differs from the JVM's.
 */
public final class TestDatabase implements AutoCloseable {
    /** Returns 0 if the counters of slots equal the room and the bytes of all chunks. */
    public static final String SLOT_MISMATCH = """
            SELECT abs(counted.room - kept.room) + abs(counted.bytes - kept.bytes)
              FROM (SELECT sum(room) AS room, sum(bytes) AS bytes FROM apidrive.slot_shard) AS counted,
                   (SELECT COALESCE(sum(apidrive.chunk_room(expiry_partition, size)), 0) AS room,
                           COALESCE(sum(size), 0) AS bytes FROM apidrive.chunk) AS kept""";

    public static final String OWNER = "test_owner";
    public static final String RUNNER = "test_runner";
    /** A RAM disk, because each test creates and deletes a database of several hundred files. */
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long MIN_FREE_BYTES = 4L << 30;  // two servers use at most a quarter of this
    private static final Logger QUIET = Logger.getLogger("io.zonky");
    private static final AtomicInteger COUNT = new AtomicInteger();
    private static final String MIGRATED = "apidrive_template";
    private static final String CLOCK = """
            CREATE OR REPLACE FUNCTION clock.now() RETURNS timestamptz LANGUAGE sql STABLE
                AS $$ SELECT pg_catalog.now() + interval '%1$d ms' $$;
            CREATE OR REPLACE FUNCTION clock.clock_timestamp() RETURNS timestamptz LANGUAGE sql
                AS $$ SELECT pg_catalog.clock_timestamp() + interval '%1$d ms' $$""";
    private static final Instant BEGIN = Instant.now();
    private static final Lease LEASE = new Lease(Duration.ofDays(30));  // the default
    private static final Map<Instant, String> OPENED = new HashMap<>();
    private static final EmbeddedPostgres SERVER = start(false);
    /** Bypasses the write-ahead log, which PostgreSQL before 15 always does. */
    private static final String COPY_FILES = majorVersion() < 15 ? "" : " STRATEGY file_copy";
    private static final Map<String, TestDatabase> BY_URL = new ConcurrentHashMap<>();
    private static EmbeddedPostgres durableServer;
    private static TestDatabase directoryTemplate;

    private final EmbeddedPostgres server;
    private final String name;
    private final ReusedConnection asSuperuser;
    private HikariDataSource runner;
    private Duration ahead = Duration.ZERO;

    private TestDatabase(EmbeddedPostgres server, String name) {
        this.server = server;
        this.name = name;
        this.asSuperuser = new ReusedConnection(superuser());
        BY_URL.put(jdbcUrl(), this);
    }

    /** A fresh database with the tables of this build. */
    public static TestDatabase migrated() {
        return copyOf(SERVER, MIGRATED);
    }

    /**
     * A migrated database that already has the expiry partitions for the default lifetime, which are slow to create.
     */
    public static TestDatabase withPartitions() {
        return withPartitions(BEGIN);
    }

    /** A migrated database with the expiry partitions that a node creates when it starts at {@code now}. */
    public static synchronized TestDatabase withPartitions(Instant now) {
        return copyOf(SERVER, OPENED.computeIfAbsent(now, TestDatabase::open));
    }

    /** A migrated database on a second PostgreSQL, which has fsync, synchronous_commit and pg_stat_statements. */
    public static synchronized TestDatabase durable() {
        if (durableServer == null) {
            durableServer = start(true);
        }
        return copyOf(durableServer, MIGRATED);
    }

    /** A fresh database that has only the directory's schema, so that a statement for a node's tables fails. */
    public static synchronized TestDatabase forDirectory() {
        if (directoryTemplate == null) {
            directoryTemplate = empty();
            Migrations.of(Schema.DIRECTORY).migrate(directoryTemplate.owner(), directoryTemplate.source(RUNNER));
        }
        return directoryTemplate.copy();
    }

    /** Returns the open database that has this {@link #jdbcUrl}. */
    public static TestDatabase at(String jdbcUrl) {
        return Objects.requireNonNull(BY_URL.get(jdbcUrl), jdbcUrl);
    }

    /** A fresh database without any table, owned by {@link #OWNER}. */
    public static TestDatabase empty() {
        return copyOf(SERVER, "template0");
    }

    /** Drops the directory's schema, as on a node whose directory is elsewhere. Returns this. */
    public TestDatabase withoutDirectory() {
        execute("DROP SCHEMA directory CASCADE");
        return this;
    }

    /** Copies this database, like a restored backup. It must have no open connections. */
    public TestDatabase copy() {
        asSuperuser.disconnect();
        return copyOf(server, name);
    }

    public String name() {
        return name;
    }

    public String jdbcUrl() {
        return "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/" + name;
    }

    /** The settings of a node whose directory is in this database. */
    public Map<String, String> directorySettings() {
        return Map.of("directory-jdbc-url", jdbcUrl(), "directory-jdbc-user", RUNNER, "directory-jdbc-owner", OWNER);
    }

    /** Pooled connections of the least-privileged role, as a node has them. */
    public synchronized DataSource runner() {
        if (runner == null) {
            HikariConfig config = new HikariConfig();
            config.setJdbcUrl(jdbcUrl());
            config.setUsername(RUNNER);
            config.setMaximumPoolSize(12);
            config.setMinimumIdle(1);  // each connection costs a process, and most tests need only one
            config.addDataSourceProperty("prepareThreshold", "1");
            runner = new HikariDataSource(config);
        }
        return runner;
    }

    public DataSource owner() {
        return source(OWNER);
    }

    /** Superuser connections, for changes that bypass the node. */
    public DataSource superuser() {
        return source("postgres");
    }

    /** Runs one statement as superuser. */
    public void execute(String sql) {
        asSuperuser.run(connection -> {
            try (Statement statement = connection.createStatement()) {
                return statement.execute(sql);
            }
        });
    }

    /** Sets the room on the directory's disk in bytes, as a node reports it. For tests without a node. */
    public void reportDiskRoom(long bytes) {
        execute("DELETE FROM directory.full_node");
        update("INSERT INTO directory.full_node VALUES (gen_random_uuid(), '', ?)", bytes);
    }

    /** Runs one statement as superuser, with a value for each question mark. */
    public void update(String sql, Object... values) {
        asSuperuser.run(connection -> Sql.run(connection, sql, values));
    }

    /**
     * Moves this database's clock, from which a node takes all its time. Connections use the moved clock only if
     * they were opened after {@link #withMovableClock}; views and intervals of jobs stay on real time.
     */
    public synchronized void advanceClock(Duration by) {
        ahead = ahead.plus(by);
        execute(CLOCK.formatted(ahead.toMillis()));
    }

    /** Hides PostgreSQL's clock functions, also in the defaults of columns, behind those of {@link #advanceClock}. */
    public TestDatabase withMovableClock() {
        execute("CREATE SCHEMA clock; GRANT USAGE ON SCHEMA clock TO PUBLIC");
        advanceClock(Duration.ZERO);
        // The time is meant to have passed, so the guarded clock must not take it for a jump.
        execute("""
                CREATE OR REPLACE FUNCTION directory.guarded(calendar timestamptz) RETURNS timestamptz
                LANGUAGE sql STABLE AS 'SELECT calendar'""");
        execute(String.join(";", texts("""
                SELECT format('ALTER TABLE %s ALTER %I SET DEFAULT clock.now()', adrelid::regclass, attname)
                  FROM pg_attrdef JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum
                 WHERE pg_get_expr(adbin, adrelid) = 'now()'""")));
        execute("ALTER DATABASE " + name + " SET search_path = public, clock, pg_catalog");
        asSuperuser.disconnect();
        return this;
    }

    /** Simulates data loss: deletes a chunk and its pins. */
    public void loseChunk(ChunkId id) {
        execute("DELETE FROM apidrive.pin WHERE chunk = '%1$s'; DELETE FROM apidrive.chunk WHERE id = '%1$s'"
                .formatted(id));
    }

    /** Runs one statement as superuser of the server, outside of this database. */
    public void executeOutside(String sql) {
        execute(server.getPostgresDatabase(), sql);
    }

    /** Ends all connections and refuses new ones, like a server that is down. */
    public void refuseConnections() {
        executeOutside("ALTER DATABASE " + name + " ALLOW_CONNECTIONS false");
        executeOutside("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '" + name + "'");
    }

    public void allowConnections() {
        executeOutside("ALTER DATABASE " + name + " ALLOW_CONNECTIONS true");
    }

    /** Returns how many connections to this database wait for a lock. */
    public long lockWaiters() {
        return lockWaiters(Duration.ZERO);
    }

    /** Returns how many connections to this database have waited for a lock for at least this long. */
    public long lockWaiters(Duration minWait) {
        return number("""
                SELECT count(*) FROM pg_locks JOIN pg_stat_activity USING (pid)
                 WHERE datname = current_database() AND waitstart <= clock_timestamp() - ?::interval""",
                minWait.toString());
    }

    /**
     * Starts work on a new thread. Returns when {@code waiters} connections have waited for a lock for so long that
     * PostgreSQL has checked them for a deadlock. The next one to close a cycle is then the loser.
     */
    public <T> CompletableFuture<T> startWaiting(int waiters, Supplier<T> work) {
        CompletableFuture<T> result = CompletableFuture.supplyAsync(work, task -> Threads.start("waiter", task));
        await().until(() -> lockWaiters(Duration.ofMillis(1_200)) >= waiters);
        return result;
    }

    /** Runs two transactions, and commits the first when the second has ended, or waits for it. */
    public void overlap(Database.Step first, Database.Step second) throws SQLException {
        try (Connection connection = runner().getConnection()) {
            connection.setAutoCommit(false);
            first.on(connection);
            CompletableFuture<Void> other = Background.run(() -> new Database(runner()).run(second));
            await().until(() -> other.isDone() || lockWaiters() > 0);
            connection.commit();
            other.join();
        }
    }

    /** Returns the bytes that count against the quota of a space. */
    public long usedBytes(String space) {
        return number("SELECT directory.used_bytes(space, account) FROM directory.space WHERE name = ?", space);
    }

    /** Asserts, in one snapshot, that the ledger has what a count of all rows finds. */
    public void assertExactLedger() {
        assertThat(texts("""
                SELECT concat(counted, ' but the ledger has ', directory.balance(payer))
                  FROM (SELECT payer FROM directory.ledger
                         UNION SELECT payer FROM directory.ledger_difference) AS payers
                  FULL JOIN directory.recount() AS counted USING (payer)
                 WHERE directory.balance(payer) <> CASE WHEN counted IS NULL
                       THEN (payer, 0, 0, 0, 0, 0)::directory.ledger
                       ELSE counted::text::directory.ledger END""")).isEmpty();
        assertThat(texts("""
                SELECT concat(counted, ' but the details have ', kept)
                  FROM (SELECT found.* FROM (SELECT payer FROM directory.ledger_detail
                                              UNION SELECT payer FROM directory.ledger_difference) AS payers,
                                            directory.details(payer) AS found) AS kept
                  FULL JOIN directory.recount_details() AS counted USING (payer, category, size_bits)
                 WHERE kept::text IS DISTINCT FROM counted::text""")).isEmpty();
    }

    /** The first column of the first row, as superuser. */
    public long number(String sql, Object... values) {
        return asSuperuser.run(connection -> Sql.first(connection, sql, row -> row.getLong(1), values).orElseThrow());
    }

    /** The first column of every row. */
    public List<String> texts(String sql, Object... values) {
        return asSuperuser.run(connection -> Sql.rows(connection, sql, row -> row.getString(1), values));
    }

    @Override
    public void close() {
        BY_URL.remove(jdbcUrl());
        asSuperuser.disconnect();
        if (runner != null) {
            runner.close();
        }
        execute(server.getPostgresDatabase(), "DROP DATABASE " + name + " WITH (FORCE)");
    }

    private static String open(Instant now) {
        TestDatabase template = migrated();
        new PostgresChunkStore(new Database(template.runner()), 0, LEASE).createPartitionsAhead(now);
        template.runner.close();
        return template.name;
    }

    private static synchronized TestDatabase copyOf(EmbeddedPostgres server, String template) {
        TestDatabase database = new TestDatabase(server, "test_" + COUNT.incrementAndGet());
        execute(server.getPostgresDatabase(),
                "CREATE DATABASE " + database.name + " TEMPLATE " + template + " OWNER " + OWNER + COPY_FILES);
        return database;
    }

    private static int majorVersion() {
        return new Database(SERVER.getPostgresDatabase())
                .autocommit(connection -> connection.getMetaData().getDatabaseMajorVersion());
    }

    private DataSource source(String user) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(jdbcUrl());
        source.setUser(user);
        return source;
    }

    private static EmbeddedPostgres start(boolean isDurable) {
        QUIET.setLevel(Level.WARNING);
        try {
            EmbeddedPostgres server = server(isDurable);
            DataSource postgres = server.getPostgresDatabase();
            execute(postgres, "CREATE ROLE " + OWNER + " LOGIN");
            execute(postgres, "CREATE ROLE " + RUNNER + " LOGIN");
            execute(postgres, "CREATE DATABASE " + MIGRATED + " OWNER " + OWNER);
            PGSimpleDataSource owner = new PGSimpleDataSource();
            owner.setUrl("jdbc:postgresql://127.0.0.1:" + server.getPort() + "/" + MIGRATED);
            owner.setUser(OWNER);
            PGSimpleDataSource runner = new PGSimpleDataSource();
            runner.setUrl(owner.getUrl());
            runner.setUser(RUNNER);
            Migrations.of(Schema.NODE).migrate(owner, runner);
            Migrations.of(Schema.DIRECTORY).migrate(owner, runner);
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts PostgreSQL without full page writes, and without fsync unless it is to be durable. */
    private static EmbeddedPostgres server(boolean isDurable) throws IOException {
        EmbeddedPostgres.Builder builder = EmbeddedPostgres.builder().setPort(Ports.next())
                .setServerConfig("timezone", "America/St_Johns").setServerConfig("full_page_writes", "off")
                .setServerConfig("max_wal_size", "128MB").setServerConfig("max_connections", "500");
        if (isDurable) {
            builder.setServerConfig("fsync", "on").setServerConfig("synchronous_commit", "on")
                    .setServerConfig("shared_preload_libraries", "pg_stat_statements");
        }
        if (Files.isDirectory(MEMORY) && MEMORY.toFile().getUsableSpace() >= MIN_FREE_BYTES) {
            builder.setDataDirectory(Files.createTempDirectory(MEMORY, "apidrive-test-"));
        }
        return builder.start();
    }

    private static void execute(DataSource source, String sql) {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
