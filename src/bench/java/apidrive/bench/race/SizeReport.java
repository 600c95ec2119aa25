package apidrive.bench.race;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import apidrive.bench.contender.Contender;
import apidrive.bench.measure.Markdown;
import apidrive.common.sql.Sql;

/** Measures what else may grow with the files of a {@link NodeWithFiles}: buffers, WAL, and the admin page. */
final class SizeReport {
    private static final int REQUESTS = 300;
    private static final int PAGE_VIEWS = 3;
    /** The requests of the admin page's overview, and of its lists of people and files. */
    private static final List<String> ADMIN_PATHS = List.of("admin/health", "admin/directory", "admin/network",
            "admin/network/repair", "drive/servers", "admin/storage", "admin/spaces", "admin/node",
            "admin/network/unreachable-owners", "admin/master-key", "admin/changes?limit=4", "admin/backup-plan",
            "admin/policy", "admin/accounts", "admin/files");
    /** The statements of jobs run less often than those of the requests, and are left out. */
    private static final String COUNTS = """
            SELECT COALESCE(sum(shared_blks_hit + shared_blks_read), 0), COALESCE(sum(shared_blks_read), 0),
                   COALESCE(sum(wal_bytes), 0)
              FROM pg_stat_statements WHERE calls >= ?""";

    private record Counts(double buffers, double misses, double walBytes) {
    }

    private SizeReport() {
    }

    /** Returns a table with the work of both databases for one request of each lane. */
    static String bufferTable(List<Lane> lanes) throws Exception {
        Markdown table = new Markdown("workload", "node", "buffers", "of these, not in shared buffers", "WAL bytes");
        for (Lane lane : lanes) {
            Counts counts = count(lane);
            table.row(lane.workload().name(), lane.entrant().name(), Markdown.format("%,.1f", counts.buffers()),
                    Markdown.format("%,.1f", counts.misses()), Markdown.format("%,.0f", counts.walBytes()));
        }
        return "### For each of " + REQUESTS + " requests of one client, just after a checkpoint\n\n" + table;
    }

    /** Returns a table with the time of each request of the admin page. */
    static String adminTable(List<NodeWithFiles> nodes) {
        Markdown table = new Markdown("request", "node", "ms");
        for (String path : ADMIN_PATHS) {
            nodes.forEach(node -> table.row(path, node.name(), time(node, path)));
        }
        return "### The admin page\n\n" + table;
    }

    private static Counts count(Lane lane) throws Exception {
        NodeWithFiles node = (NodeWithFiles) lane.entrant();
        node.runOnBoth("CHECKPOINT", "DO 'BEGIN PERFORM pg_stat_statements_reset(); END'");
        try (Contender.Worker client = lane.load().worker(0)) {
            for (int request = 0; request < REQUESTS; request++) {
                client.exchange();
            }
        }
        Counts directory = read(node.directoryFolder());
        Counts chunks = read(node.postgresFolder());
        return new Counts(directory.buffers() + chunks.buffers(), directory.misses() + chunks.misses(),
                directory.walBytes() + chunks.walBytes());
    }

    private static Counts read(Path server) throws IOException, SQLException {
        try (Connection connection = ApiDrive.superuser(server)) {
            return Sql.first(connection, COUNTS, row -> new Counts(row.getDouble(1) / REQUESTS,
                    row.getDouble(2) / REQUESTS, row.getDouble(3) / REQUESTS), REQUESTS / 2).orElseThrow();
        }
    }

    private static String time(NodeWithFiles node, String path) {
        List<Double> millis = new ArrayList<>();
        try {
            for (int view = 0; view < PAGE_VIEWS; view++) {
                long began = System.nanoTime();
                node.accounts().getAsAdministrator("/api/" + path);
                millis.add((System.nanoTime() - began) / 1e6);
            }
            return Markdown.spread(millis, "%,.0f");
        } catch (IOException e) {
            return "**failed**: " + String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        }
    }
}
