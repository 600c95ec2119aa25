package apidrive.bench.network;

import static apidrive.bench.measure.Markdown.atMost;
import static apidrive.bench.measure.Markdown.format;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;

import apidrive.bench.Plan;
import apidrive.bench.Section;
import apidrive.bench.client.HttpConnection;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.server.Databases;
import apidrive.bench.server.NodeNetwork;
import apidrive.bench.server.Testbed;
import apidrive.common.sql.Sql;
import apidrive.postgres.embedded.EmbeddedDatabase;

/**
 * Lets a new server join one that has very many chunks, and times every statement of both meanwhile. The chunks are
 * pinned rows in random order. Only those with the lowest ids have bytes: repair begins with them.
 */
public final class LargeServer implements Section {
    private static final Duration WATCH = Duration.ofMinutes(3);
    private static final Duration BETWEEN_VIEWS = Duration.ofSeconds(10);
    private static final double FIRST_COPY_SECONDS = 60;
    private static final double STATEMENT_SECONDS = 1;
    private static final int ROWS_PER_STATEMENT = 1_000_000;
    private static final int SHOWN_STATEMENTS = 8;
    private static final List<String> ROUTES = List.of("repair", "risk", "partitions", "heal", "heal?failing=true");

    /** Building the indexes afterwards takes a fraction of the time of random inserts. */
    private static final String USE_INDEXES = """
            UPDATE pg_index SET indisready = %1$b, indisvalid = %1$b
             WHERE indrelid IN ('apidrive.chunk'::regclass, 'apidrive.pin'::regclass)""";
    /** A chunk's bytes are its number. Sixteen chunks share a pin, like those of a file of 1 MiB. */
    private static final String FILL = """
            SET session_replication_role = replica;
            SET work_mem = '512MB';
            WITH made AS MATERIALIZED (
                SELECT n, digest, hashint8extended(n / 16, 0) AS pin,
                       encode(set_byte(set_byte(substring(digest FOR 16), 6, get_byte(digest, 6) & 15 | 128),
                                       8, get_byte(digest, 8) & 63 | 128), 'hex')::uuid AS id
                  FROM generate_series(%d::bigint, %d) AS n, sha256(int8send(n)) AS digest),
            chunks AS (
                INSERT INTO apidrive.chunk
                    (id, stored_at, leased_until, expiry_partition, size, digest, is_pinned, pins)
                SELECT id, now(), 'epoch', 0, 8, digest, true, pin FROM made),
            pins AS (
                INSERT INTO apidrive.pin (pin, chunk)
                SELECT ('a5a5a5a5a5a585a5' || encode(int8send(pin), 'hex'))::uuid, id FROM made)
            INSERT INTO apidrive.chunk_data (id, expiry_partition, data)
            SELECT id, 0, int8send(n) FROM made WHERE get_byte(digest, 0) < %d""";
    private static final int WITH_BYTES = 500_000;  // more than repair copies while it is watched
    private static final String SLOWEST = """
            SELECT left(regexp_replace(query, '\\s+', ' ', 'g'), 70), calls, mean_exec_time / 1e3,
                   max_exec_time / 1e3
              FROM pg_stat_statements WHERE userid <> 'postgres'::regrole ORDER BY max_exec_time DESC LIMIT ?""";

    private final Testbed testbed;
    private final Plan plan;

    public LargeServer(Testbed testbed, Plan plan) {
        this.testbed = testbed;
        this.plan = plan;
    }

    @Override
    public List<String> names() {
        return List.of("large-server: a new server joins one with very many chunks");
    }

    @Override
    public String measure() throws Exception {
        Databases databases = testbed.databases().countStatements();
        NodeNetwork network = new NodeNetwork(testbed, "bench_large", 2, 1);
        String large = network.database(0);
        String added = network.database(1);
        network.stop(0);  // its start has created the tables
        System.err.printf("%d chunks loaded in %.0f s%n", plan.chunkRows(), Seconds.of(() -> fill(large)));
        network.host(0).server().get();
        NodeNetwork.await("the sums have all changes",
                () -> databases.number(large, "SELECT count(*) FROM apidrive.chunk_change") == 0);
        databases.execute(EmbeddedDatabase.NAME, "SELECT pg_stat_statements_reset()");
        double firstCopy = Seconds.of(() -> {
            network.start();
            NodeNetwork.await("the new server has a chunk",
                    () -> databases.number(added, "SELECT count(*) FROM apidrive.chunk") > 0);
        });
        double slowestView = watch(network);
        Markdown table = new Markdown("a new server joins one with " + plan.chunkRows() + " chunks", "", "target");
        table.row("from its start to its first copy, s", format("%.1f", firstCopy),
                atMost(FIRST_COPY_SECONDS, firstCopy, "%.0f"));
        table.row("slowest answer about repair to an administrator, s", format("%.2f", slowestView),
                atMost(STATEMENT_SECONDS, slowestView, "%.0f"));
        table.row("copies made and queued after " + WATCH.toMinutes() + " minutes",
                databases.number(added, "SELECT count(*) FROM apidrive.chunk") + ", "
                + databases.number(added, "SELECT count(*) FROM apidrive.heal"), "");
        table.row("database of the large server, bytes a chunk",
                format("%.0f", (double) databases.bytes(large) / plan.chunkRows()), "");
        return "### A large server\n\n" + table + "\n" + slowestStatements();
    }

    private void fill(String database) throws Exception {
        Databases databases = testbed.databases();
        int firstBytes = (int) Math.ceil(256.0 * WITH_BYTES / plan.chunkRows());
        databases.execute(database, USE_INDEXES.formatted(false));
        for (int first = 0; first < plan.chunkRows(); first += ROWS_PER_STATEMENT) {
            databases.execute(database,
                    FILL.formatted(first, Math.min(first + ROWS_PER_STATEMENT, plan.chunkRows()) - 1, firstBytes));
        }
        databases.execute(database, USE_INDEXES.formatted(true), "SET maintenance_work_mem = '2GB'",
                "SET temp_file_limit = -1", "REINDEX TABLE apidrive.chunk", "REINDEX TABLE apidrive.pin",
                "VACUUM ANALYZE");
        databases.checkpoint();
    }

    /** Asks both servers about repair, as the admin page does; returns the longest wait in seconds. */
    private double watch(NodeNetwork network) throws Exception {
        List<String> tokens = List.of(testbed.databases().adminToken(network.database(0)),
                testbed.databases().adminToken(network.database(1)));
        double slowest = 0;
        for (int view = 0; view < WATCH.dividedBy(BETWEEN_VIEWS); view++) {
            Thread.sleep(BETWEEN_VIEWS.toMillis());
            for (int node = 0; node < network.size(); node++) {
                try (HttpConnection connection = new HttpConnection(network.host(node).server().get().port())) {
                    for (String route : ROUTES) {
                        byte[] request = ("GET /api/admin/network/" + route + " HTTP/1.1\r\nHost: localhost\r\n"
                                + "Authorization: Bearer " + tokens.get(node) + "\r\n\r\n")
                                .getBytes(StandardCharsets.US_ASCII);
                        slowest = Math.max(slowest, Seconds.of(() -> connection.exchange(request)));
                    }
                }
            }
        }
        return slowest;
    }

    private Markdown slowestStatements() throws Exception {
        Markdown table = new Markdown("slowest statements", "calls", "mean s", "most s", "target");
        try (Connection connection = testbed.databases().superuser(EmbeddedDatabase.NAME)) {
            Sql.each(connection, SLOWEST, row -> table.row("`" + row.getString(1) + "`", row.getString(2),
                    format("%.3f", row.getDouble(3)), format("%.3f", row.getDouble(4)),
                    atMost(STATEMENT_SECONDS, row.getDouble(4), "%.0f")), SHOWN_STATEMENTS);
        }
        return table;
    }
}
