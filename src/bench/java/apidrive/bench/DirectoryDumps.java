package apidrive.bench;

import static apidrive.bench.measure.Markdown.format;

import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

import apidrive.app.growth.DriveFill;
import apidrive.backup.source.Snapshot;
import apidrive.bench.contender.BackgroundLoad;
import apidrive.bench.measure.Cpu;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.server.Databases;
import apidrive.bench.server.Testbed;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.sql.Database;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.Adoption;
import apidrive.directory.dumps.Dump;
import apidrive.directory.dumps.DumpRestore;
import apidrive.directory.dumps.DumpWriter;
import apidrive.directory.dumps.LocalDumps;
import apidrive.postgres.embedded.EmbeddedDatabase;
import com.zaxxer.hikari.HikariDataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Dumps and restores a directory that is filled by SQL. No node runs, and the role is the owner, not a superuser. */
record DirectoryDumps(Testbed testbed, Plan plan) implements Section {
    private static final String DATABASE = "bench_dumps";
    private static final MasterKey MASTER = new MasterKey(new byte[32]);
    private static final int FILL_BATCH = 100_000;
    private static final int FILES_PER_FOLDER = 1_000;
    private static final String IDENTITY = "INSERT INTO directory.identity (id, encrypted_key) VALUES (?, ?)";
    /** The fill repeats one hash in several columns, which would compress better than real ones. */
    private static final String VARY_HASHES = """
            UPDATE directory.content
               SET sha256 = sha256(root), aes_key = sha256(root || root), md5 = decode(md5(root), 'hex')""";
    private static final String WAL = "SELECT pg_current_wal_insert_lsn() - '0/0'::pg_lsn";

    @Override
    public List<String> names() {
        return List.of("dumps: a dump, a snapshot for a backup, and a restore of the directory");
    }

    @Override
    public String measure() throws Exception {
        Databases databases = testbed.databases().with(DATABASE);
        try (HikariDataSource pool = databases.pool(DATABASE, 2)) {
            Migrations.of(Schema.NODE).migrate(pool, pool);
            Migrations.of(Schema.DIRECTORY).migrate(pool, pool);
            Database database = new Database(pool);
            fill(database);
            Path file = testbed.folder().resolve("directory.dump");
            database.run(connection -> {  // also warms up
                Dump.beginSnapshot(connection);
                new Dump(file, MASTER).write(connection);
            });
            Markdown table = new Markdown("for each file", "µs", "µs in Java", "µs in PostgreSQL", "bytes of WAL");
            DumpWriter writer = new DumpWriter(database, MASTER, new LocalDumps(database));
            addRow(table, "dump, and store it", writer::dumpIfChanged);
            addRow(table, "find that nothing has changed", writer::dumpIfChanged);
            addRow(table, "snapshot for a backup",
                    () -> Snapshot.write(database, MASTER, OutputStream.nullOutputStream()));
            addRow(table, "restore", () -> database.run(connection ->
                    new DumpRestore(new Dump(file, MASTER)).run(connection, EmbeddedDatabase.OWNER, _ -> { })));
            addRow(table, "adopt",
                    () -> database.run(connection -> Adoption.adopt(connection, 0, Duration.ZERO, "a benchmark")));
            return format("### A directory of %,d files, whose dump has %d bytes for each\n\n", plan.dumpFiles(),
                    Files.size(file) / plan.dumpFiles()) + table;
        } finally {
            databases.drop(DATABASE);
        }
    }

    private void fill(Database database) throws Exception {
        NodeKey key = NodeKey.generate(new SecureRandom());
        database.update(IDENTITY, key.id().uuid(), MASTER.encrypt(HexFormat.of().formatHex(key.encoded())));
        Databases databases = testbed.databases();
        PGSimpleDataSource superuser = new PGSimpleDataSource();
        superuser.setUrl(databases.jdbcUrl(DATABASE));
        superuser.setUser(databases.environment(DATABASE).get("PGUSER"));
        superuser.setPassword(databases.environment(DATABASE).get("PGPASSWORD"));
        DriveFill fill = new DriveFill(superuser);
        fill.addAccounts("person-", 0, 1);
        for (int first = 0; first < plan.dumpFiles(); first += FILL_BATCH) {
            fill.addFiles("person-0", "work", first, Math.min(FILL_BATCH, plan.dumpFiles() - first), FILES_PER_FOLDER);
        }
        databases.execute(DATABASE, VARY_HASHES, "VACUUM ANALYZE");
    }

    private void addRow(Markdown table, String what, BackgroundLoad.Work work) throws Exception {
        Databases databases = testbed.databases();
        databases.checkpoint();
        Cpu.Meter meter = new Cpu.Meter(List.of(), databases.pid());
        long walBefore = databases.number(DATABASE, WAL);
        Cpu before = meter.read();
        double seconds = Seconds.of(work);
        Cpu used = meter.read().minus(before);
        table.row(what, perFile(seconds * 1e6), perFile(used.client()), perFile(used.database()),
                perFile(databases.number(DATABASE, WAL) - walBefore));
    }

    private String perFile(double total) {
        return format("%.1f", total / plan.dumpFiles());
    }
}
