package apidrive.backup.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

import apidrive.backup.Console;
import apidrive.backup.PointReader;
import apidrive.backup.storage.BackupLocation;
import apidrive.backup.storage.BackupTarget;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.TemporaryFiles;
import apidrive.common.job.Threads;
import apidrive.common.os.DiskFiles;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.directory.dumps.Adoption;
import apidrive.directory.dumps.Dump;
import apidrive.directory.dumps.DumpRestore;
import apidrive.directory.dumps.catalog.BackupCatalog;
import apidrive.directory.dumps.catalog.RestoreRows;
import apidrive.directory.features.store.Store;
import apidrive.directory.files.content.Contents;
import apidrive.piece.PieceTables;
import apidrive.piece.large.LargePieces;
import apidrive.postgres.database.DirectoryLocation;
import apidrive.postgres.database.NodeDatabase;

/**
 * Builds a new drive from a restore point: first the directory, then the pieces that the object store lacks, then the
 * chunks. The drive stays closed in between, so each step can be repeated after a crash. Errors for the operator are
 * {@link CommandFailure}s.
 */
public final class BackupRestore {
    private static final String NODE_IS_USED = """
            SELECT EXISTS (SELECT FROM apidrive.known_directory) OR EXISTS (SELECT FROM apidrive.chunk)""";
    private static final String HAS_TABLE = "SELECT FROM pg_tables WHERE schemaname = ? AND tablename = ?";
    private static final String IDENTITY = "SELECT FROM directory.identity";

    /**
     * What the operator chose.
     *
     * @param point          the number of the restore point; empty for the newest
     * @param nodes          1 to fill the node's own database; more to fill a running network of this many nodes
     * @param isRehearsal    whether the drive of the backup still runs, so that its stores must be left alone
     * @param isOntoServers  whether to forget the object store and restore its files as chunks; a rehearsal does so
     * @param acceptsMissing whether to open the drive even if the backup lacks some bytes
     */
    public record Plan(BackupLocation from, Optional<Integer> point, int nodes, boolean isRehearsal,
            boolean isOntoServers, boolean acceptsMissing) {
        boolean usesObjectStore() {
            return !isRehearsal && !isOntoServers;
        }
    }

    private final NodeConfig config;
    private final Plan plan;
    private final Console console;

    public BackupRestore(NodeConfig config, Plan plan, Console console) {
        this.config = config;
        this.plan = plan;
        this.console = console;
    }

    /** Returns an {@link ExitCode}. */
    public int run() throws IOException, InterruptedException {
        if (plan.isRehearsal() && !config.clouds().objectStore().isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "Remove the object store from the settings of a rehearsal. "
                    + "Otherwise the copy writes to the bucket of the real drive.");
        }
        try (BackupTarget backup = plan.from().open(); PointReader point = new PointReader(backup, plan.point())) {
            Dump dump = point.dump(config);
            requireSlots(slots(point));
            try (NodeDatabase node = NodeDatabase.joinOrCreate(config)) {
                boolean isNew = findBegun(node, point).isEmpty();
                if (isNew) {
                    loadDirectory(node, dump, point);
                }
                if (!plan.usesObjectStore()) {
                    new RestoreRows(node.directory().database()).forgetObjectStore();
                }
                if (isNew && plan.nodes() > 1) {
                    console.print("The directory is loaded. Start this node, let " + (plan.nodes() - 1) + " more join "
                            + "it with its key files, and run the same command again.");
                    return ExitCode.INCOMPLETE;
                }
                return restoreBytes(node, point);
            }
        }
    }

    private long slots(PointReader point) {
        return plan.usesObjectStore() ? point.summary().slotsWithObjectStore() : point.summary().slots();
    }

    /** Takes the other nodes to be as large as this one; their real size is checked when they run. */
    private void requireSlots(long slots) {
        if (plan.nodes() > 1 && config.network().isOpen()) {
            throw new CommandFailure(ExitCode.USAGE, "In an open network, a backup is restored into one node.");
        }
        long each = Math.ceilDiv(slots * Math.min(config.network().copies(), plan.nodes()), plan.nodes());
        if (config.chunks().slots() < each) {
            throw new CommandFailure(ExitCode.FAILED, "The backup needs " + each + " slots on each node, but this one "
                    + "has " + config.chunks().slots() + ". Raise --slots, or restore into more nodes with --nodes.");
        }
    }

    /** Returns the unfinished restore of this point; empty if the node and its directory are new. Otherwise throws. */
    private Optional<RestoreRows.Unfinished> findBegun(NodeDatabase node, PointReader point) {
        DirectoryLocation directory = node.directory();
        boolean hasDirectory = directory.isKnown() && directory.asOwner(owner ->
                has(owner, "directory", "identity") && new Database(owner).first(IDENTITY, _ -> true).isPresent());
        Optional<RestoreRows.Unfinished> begun = hasDirectory
                ? directory.asOwner(owner -> new RestoreRows(new Database(owner)).unfinished()) : Optional.empty();
        if (begun.isEmpty() && (hasDirectory || node.asOwner(owner -> has(owner, "apidrive", "known_directory")
                && new Database(owner).first(NODE_IS_USED, row -> row.getBoolean(1)).orElseThrow()))) {
            throw new CommandFailure(ExitCode.FAILED, "Nothing was restored, because this node or its directory "
                    + "belongs to a drive. Name a new folder with --data, or empty databases.");
        }
        if (begun.filter(restore -> !restore.dump().equals(point.summary().dump())).isPresent()) {
            throw new CommandFailure(ExitCode.FAILED, "The restore of another point has begun here. Name that one "
                    + "with --point, or start again with a new folder and empty databases.");
        }
        return begun;
    }

    private static boolean has(DataSource database, String schema, String table) {
        return new Database(database).first(HAS_TABLE, _ -> true, schema, table).isPresent();
    }

    private void loadDirectory(NodeDatabase node, Dump dump, PointReader point) {
        DumpRestore rows = new DumpRestore(dump);
        new Database(node.runner()).run(rows::requireKnownVersion);
        node.migrate(Schema.NODE);
        DirectoryLocation directory = node.directory();
        directory.createHere();
        directory.keepHere();
        String runner = Migrations.roleOf(directory.database());
        try (Progress progress = console.progress("load the directory", dump.size())) {
            directory.asOwner(owner -> new Database(owner).inTransaction(connection -> {
                rows.run(connection, runner, progress::advance);
                RestoreRows.begin(connection, point.summary().dump());
                return Adoption.adopt(connection, 0, config.directory().restoreWindow(),
                        "backup of " + point.summary().time());
            }));
        }
    }

    /** Returns the pins of the items that neither the object store nor the backup has. */
    private Set<UUID> restorePieces(Database directory, PointReader point, AtomicLong written) throws IOException {
        PieceTables tables = PieceTables.of(directory, config);
        Optional<Store> store = tables.stores().objectStore();
        if (store.isEmpty()) {
            return Set.of();
        }
        ExecutorService threads = Executors.newCachedThreadPool(Threads.named("apidrive-restore"));
        try (ObjectStoreAccess access = new ObjectStoreAccess(config, directory);
             Progress progress = console.progress("fill the object store", 0)) {
            LargePieces large = tables.large(access, threads, InstantSource.system());
            return new PieceRestore(point, new RestoreRows(directory), large).run(store.get(), bytes -> {
                written.addAndGet(bytes);
                progress.advance(bytes);
            }, (pin, cause) -> warnOfMissing(new Contents(directory).name(pin), cause, progress));
        } catch (ProblemException e) {
            throw new CommandFailure(ExitCode.INCOMPLETE, "The object store does not work: " + e.detail() + ". Run "
                    + "this again when it does, name another bucket in the settings, or add --onto-servers.");
        } finally {
            threads.shutdownNow();
        }
    }

    private void warnOfMissing(String name, ProblemException cause, Progress progress) {
        progress.hide();
        console.warn("not restored: " + name + ": " + cause.detail());
    }

    private int restoreBytes(NodeDatabase node, PointReader point) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Database directory = node.directory().database();
        RestoreRows rows = new RestoreRows(directory);
        long done = rows.unfinished().map(RestoreRows.Unfinished::items).orElse(0L);
        AtomicLong pieceBytes = new AtomicLong();
        Set<UUID> missing = new HashSet<>(restorePieces(directory, point, pieceBytes));
        Path folder = TemporaryFiles.createFolder();
        try (ChunkTarget target = plan.nodes() == 1 ? new OneNode(config, node)
                : RunningNetwork.connect(config, plan.nodes(), slots(point));
             Progress progress = console.progress("restore", point.summary().bytes())) {
            Path catalog = folder.resolve("catalog");
            directory.inTransaction(connection -> BackupCatalog.write(connection, catalog));
            ChunkRestore chunks = new ChunkRestore(point, target, rows, config.network().copies());
            missing.addAll(chunks.run(catalog, done, progress, (item, cause) ->
                    warnOfMissing(item.describe(new Contents(directory).name(item.pin())), cause, progress)));
            progress.hide();
            console.print("Stored " + Console.transferred(pieceBytes.get() + chunks.bytes(), start) + ".");
            return finish(rows, missing, point);
        } finally {
            DiskFiles.deleteTree(folder);
        }
    }

    private int finish(RestoreRows rows, Set<UUID> missing, PointReader point) {
        if (!missing.isEmpty() && !plan.acceptsMissing()) {
            console.warn("The drive stays closed, because the backup lacks the bytes of " + missing.size() + " files "
                    + "or objects. Run this again with an intact copy of the folder, or with --accept-missing.");
            return ExitCode.INCOMPLETE;
        }
        rows.finish(missing, plan.isRehearsal());
        console.print("The drive is restored as of " + point.summary().time()
                + (missing.isEmpty() ? "." : ", without the bytes of " + missing.size() + " files or objects.")
                + (plan.nodes() == 1 ? " Start the node with the same settings." : ""));
        console.print("A restored drive makes no backups until you turn on their schedule on the admin page.");
        return missing.isEmpty() ? ExitCode.DONE : ExitCode.COPIES_MISSING;
    }
}
