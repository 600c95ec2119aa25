package apidrive.bench;

import static apidrive.bench.measure.Markdown.format;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.bench.measure.Markdown;
import apidrive.bench.server.Databases;
import apidrive.bench.server.NodeProcess;
import apidrive.bench.server.Testbed;
import apidrive.chunk.Lease;
import apidrive.chunk.Put;
import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import com.zaxxer.hikari.HikariDataSource;

/** Measures the cost of keeping objects: the WAL of a month with one full scrub, and the disk space of pins. */
final class RetentionCost implements Section {
    private static final String NAME = "bench_kept";
    private static final int GIB = 16_384;  // chunks
    private static final int BATCH = 16;
    private static final int DAYS = 30;
    private static final long PINS = 10_000_000;
    private static final Lease LEASE = new Lease(Duration.ofDays(DAYS));
    private static final String WAL = "SELECT pg_current_wal_lsn() - '0/0'::pg_lsn";
    private static final String CHUNKS = """
            INSERT INTO apidrive.chunk (id, stored_at, leased_until, expiry_partition, size, is_pinned, digest)
            SELECT gen_random_uuid(), now(), 'epoch', 0, 1, true, sha256('')
            FROM generate_series(1, %d)""".formatted(PINS / 10);
    /** Each chunk is in ten objects, and each object has a thousand chunks. */
    private static final String ADD_PINS = """
            INSERT INTO apidrive.pin (pin, chunk)
            SELECT md5(((row_number() OVER () + copy) / 1000 * 10 + copy)::text)::uuid, id
              FROM apidrive.chunk, generate_series(0, 9) AS copy WHERE size = 1""";

    private final Testbed testbed;

    RetentionCost(Testbed testbed) {
        this.testbed = testbed;
    }

    @Override
    public List<String> names() {
        return List.of("kept: 1 GiB of objects for a month, and ten million pins");
    }

    @Override
    public String measure() throws Exception {
        Databases databases = testbed.databases().with(NAME);
        Path folder = testbed.folder().resolve("kept");
        new NodeProcess(folder, databases, NAME, testbed.options()).close();  // creates the tables
        try (HikariDataSource pool = databases.pool(NAME, 2)) {
            Database database = new Database(pool);
            PostgresChunkStore store = new PostgresChunkStore(database, Integer.MAX_VALUE, LEASE);
            List<ChunkId> ids = store(store);
            databases.checkpoint();
            long before = databases.number(NAME, WAL);
            simulateMonth(store, ids);
            double wal = databases.number(NAME, WAL) - before;
            databases.execute(NAME, CHUNKS, ADD_PINS, "VACUUM apidrive.pin");
            double pins = databases.number(NAME, "SELECT pg_total_relation_size('apidrive.pin')");
            Markdown table = new Markdown("what", "MB", "target");
            table.row("WAL of 1 GiB of objects in a month", format("%.1f", wal / 1e6), "next to none");
            table.row("disk space of " + databases.number(NAME, "SELECT count(*) FROM apidrive.pin") + " pins",
                    format("%.0f", pins / 1e6),
                    "< 4000: " + (pins < 4e9 ? "met" : "**missed**"));
            return "### Cost of keeping objects\n\n" + table;
        } finally {
            databases.drop(NAME);
        }
    }

    private static List<ChunkId> store(PostgresChunkStore store) {
        SecureRandom random = new SecureRandom();
        List<ChunkId> ids = new ArrayList<>();
        Instant now = Instant.now();
        for (int batch = 0; batch < GIB / BATCH; batch++) {
            List<Put> puts = new ArrayList<>();
            UUID pin = UUID.randomUUID();
            for (int i = 0; i < BATCH; i++) {
                byte[] data = new byte[Chunk.MAX_BYTES];
                random.nextBytes(data);
                puts.add(Put.pinned(Chunk.of(data), 1, List.of(), pin, Optional.empty()));
            }
            store.put(puts, LEASE.from(now));
            puts.forEach(put -> ids.add(put.chunk().id()));
        }
        return ids;
    }

    /** Does each day's work: creates and drops expiry partitions, and scrubs a thirtieth of the chunks. */
    private static void simulateMonth(PostgresChunkStore store, List<ChunkId> ids) {
        Instant now = Instant.now();
        for (int day = 0; day < DAYS; day++) {
            now = now.plus(Duration.ofDays(1));
            while (store.sweep(now)) {
                Thread.onSpinWait();
            }
            List<ChunkId> checked = ids.subList(ids.size() * day / DAYS, ids.size() * (day + 1) / DAYS);
            for (int from = 0; from < checked.size(); from += BATCH) {
                List<ChunkId> batch = checked.subList(from, Math.min(checked.size(), from + BATCH));
                if (store.get(batch, now).size() < batch.size()) {
                    throw new IllegalStateException("a chunk of an object is lost");
                }
            }
        }
    }
}
