package apidrive.bench.race;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;

import apidrive.app.growth.DriveFill;
import apidrive.bench.client.BucketClient;
import apidrive.bench.client.Parallel;
import apidrive.bench.client.Payload;
import apidrive.bench.measure.Markdown;
import apidrive.bench.race.Workload.Access;
import apidrive.common.sql.Sql;
import apidrive.postgres.embedded.EmbeddedDatabase;
import apidrive.postgres.embedded.EmbeddedDirectory;

/**
 * A node that already has many files, with their history, log, search rows and rows of chunks. {@link DriveFill}
 * writes them while the node is stopped, because millions of uploads would take hours. All indexes grow row by row.
 *
 * <p>Two accounts have half of the files each. Every tenth file can be read: in the first account it is inline, and in
 * the second it refers to the one chunk that has real bytes.
 */
final class NodeWithFiles extends ApiDrive {
    static final int INLINE_BYTES = 256;
    static final int CHUNKED_BYTES = 8 * Payload.KIB;
    /** The size of the readable files of each account. */
    static final List<Integer> SIZES = List.of(INLINE_BYTES, CHUNKED_BYTES);
    /** The seed of every file's {@link Payload}. */
    static final long SEED = 1;
    private static final int FOLDER_FILES = 1_250;  // more than a page of a listing, even without the trashed ones
    private static final int READABLE_STEP = 10;
    private static final int BATCH = 20;  // folders in a transaction
    private static final long POLL_MILLIS = 200;
    private static final long WATCH_MILLIS = 10_000;
    private static final int MAX_WATCHES = 90;
    private static final double CALM_SHARE = 0.1;  // of the time, in statements
    private static final String BUSY_MILLIS = "SELECT COALESCE(sum(total_exec_time), 0) FROM pg_stat_statements";

    /** Only while the servers are filled. */
    private static final Map<String, String> FILL_SETTINGS = Map.of("shared_buffers", "2GB", "wal_buffers", "64MB",
            "max_wal_size", "3GB", "checkpoint_timeout", "1h", "wal_compression", "off", "wal_init_zero", "off",
            "synchronous_commit", "off", "autovacuum", "off", "maintenance_work_mem", "256MB");
    /** The ids of chunks are random, so each checkpoint would send their whole indexes to the WAL again. */
    private static final String AVOID_CHECKPOINTS = "ALTER SYSTEM SET max_wal_size = '30GB'";
    private static final String SIZE = "SELECT pg_size_pretty(pg_database_size(current_database()))";
    private static final String DUMP = """
            SELECT extract(epoch FROM now() - dumped_at), pg_size_pretty(size) FROM apidrive.directory_dump
             WHERE is_complete AND dumped_at > ?""";

    private final int folders;  // of each account
    private Instant filledAt = Instant.MAX;
    private String summary = "";

    /** {@code files} is rounded down to a multiple of 2,500. */
    NodeWithFiles(int files, Path parent, Path war, RaceOptions options) {
        super(Markdown.format("%,d files", files), parent, war, options);
        folders = files / FOLDER_FILES / SIZES.size();
    }

    /** Returns when the node has dumped its directory and its jobs are calm; they would slow the first turns. */
    @Override
    void start() throws Exception {
        super.start();
        for (int account = 0; account < SIZES.size(); account++) {
            try (BucketClient files = new BucketClient(accounts().topFolder(account), SIZES.get(account))) {
                files.put(DriveFill.MODEL, SEED);
                files.send("PROPFIND", "/" + DriveFill.MODEL, "");  // folds the log, which the fill continues
            }
        }
        runOnBoth(FILL_SETTINGS.entrySet().stream()
                .map(setting -> "ALTER SYSTEM SET %s = '%s'".formatted(setting.getKey(), setting.getValue()))
                .toArray(String[]::new));
        try (Connection connection = superuser(postgresFolder())) {
            Sql.run(connection, AVOID_CHECKPOINTS);
        }
        whileStopped(this::fill);
        runOnBoth("CREATE EXTENSION IF NOT EXISTS pg_stat_statements");
        summary += "; " + awaitDump();
        summary += "; " + awaitCalm();
        System.err.println(name() + ": " + summary);
    }

    /** Says how long the fill and the first dump took, and how large they are. */
    String summary() {
        return summary;
    }

    int randomFolder() {
        return ThreadLocalRandom.current().nextInt(folders);
    }

    /** Returns the key of a random file that can be read. */
    String randomFile() {
        int number = ThreadLocalRandom.current().nextInt(folders * FOLDER_FILES / READABLE_STEP) * READABLE_STEP;
        return number / FOLDER_FILES + "/report-" + number + ".pdf";
    }

    /** Runs each statement on the directory and on the database of the chunks, at the same time. */
    void runOnBoth(String... statements) throws Exception {
        Parallel.run(postgresFolders().size(), server -> {
            try (Connection connection = superuser(postgresFolders().get(server))) {
                for (String statement : statements) {
                    Sql.run(connection, statement);
                }
            }
        });
    }

    private void fill() throws Exception {
        try (EmbeddedDatabase chunks = EmbeddedDatabase.start(postgresFolder());
             EmbeddedDirectory directory = new EmbeddedDirectory(postgresFolder())) {
            directory.start();
            long began = System.nanoTime();
            DriveFill fill = new DriveFill(superuserSource(directoryFolder()));
            DataSource node = superuserSource(postgresFolder());
            Parallel.run(SIZES.size(), account -> {
                for (long first = 0; first < folders; first += BATCH) {
                    long end = Math.min(first + BATCH, folders);
                    DriveFill.addChunks(node, fill.addFiles(NodeAccounts.name(Access.ACCOUNTS, account), BUCKET,
                            first * FOLDER_FILES, (end - first) * FOLDER_FILES, FOLDER_FILES));
                    System.err.println(Markdown.format("%s: account %d has %d of %d folders after %.0f s", name(),
                            account, end, folders, (System.nanoTime() - began) / 1e9));
                }
            });
            runOnBoth("VACUUM ANALYZE", "CHECKPOINT", "ALTER SYSTEM RESET ALL",
                    "ALTER SYSTEM SET shared_preload_libraries = 'pg_stat_statements'");
            summary = Markdown.format("filled in %.0f s; the directory has %s, and the rows of chunks %s",
                    (System.nanoTime() - began) / 1e9, size(directoryFolder()), size(postgresFolder()));
            filledAt = Instant.now();
        }
    }

    private String awaitDump() throws Exception {
        try (Connection connection = superuser(postgresFolder())) {
            while (true) {
                Optional<String> dump = Sql.first(connection, DUMP, row ->
                        Markdown.format("a dump took %.0f s, and has %s", row.getDouble(1), row.getString(2)),
                        filledAt);
                if (dump.isPresent()) {
                    return dump.get();
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    /** After the fill, the jobs count and verify all files once. Says how long that took. */
    private String awaitCalm() throws Exception {
        for (int watch = 0; watch < MAX_WATCHES; watch++) {
            double before = busyMillis();
            Thread.sleep(WATCH_MILLIS);
            if (busyMillis() - before < CALM_SHARE * WATCH_MILLIS) {
                return Markdown.format("the jobs were calm %d s later", watch * WATCH_MILLIS / 1000);
            }
        }
        return "**the jobs were still busy when the race began**";
    }

    private double busyMillis() throws IOException, SQLException {
        double millis = 0;
        for (Path server : postgresFolders()) {
            try (Connection connection = superuser(server)) {
                millis += Sql.first(connection, BUSY_MILLIS, row -> row.getDouble(1)).orElseThrow();
            }
        }
        return millis;
    }

    private static String size(Path server) throws IOException, SQLException {
        try (Connection connection = superuser(server)) {
            return Sql.first(connection, SIZE, row -> row.getString(1)).orElseThrow();
        }
    }
}
