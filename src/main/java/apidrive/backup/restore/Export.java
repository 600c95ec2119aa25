package apidrive.backup.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.sql.DataSource;

import apidrive.backup.Console;
import apidrive.backup.PointReader;
import apidrive.backup.storage.BackupLocation;
import apidrive.backup.storage.BackupTarget;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Progress;
import apidrive.client.cli.Table;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.Setting;
import apidrive.common.config.Settings;
import apidrive.common.config.TemporaryFiles;
import apidrive.common.job.Threads;
import apidrive.common.os.DiskFiles;
import apidrive.common.sql.Database;
import apidrive.common.sql.Migrations;
import apidrive.directory.dumps.Dump;
import apidrive.directory.dumps.DumpRestore;
import apidrive.directory.dumps.catalog.SpaceTree;
import apidrive.object.read.ObjectReader;
import apidrive.piece.PieceReader;
import apidrive.piece.PieceTables;
import apidrive.piece.StripeReader;
import apidrive.piece.large.LargePieces;
import apidrive.postgres.database.NodeDatabase;
import apidrive.postgres.embedded.DirectoryCopy;
import com.zaxxer.hikari.HikariDataSource;

/** Exports a space without a running node. Errors for the operator are {@link CommandFailure}s. */
public final class Export {
    private static final int READ_AHEAD = 32;  // chunks
    private static final int CONNECTIONS = 2;  // to each further node

    private final NodeConfig config;
    private final String space;
    private final Path target;
    private final Console console;

    public Export(NodeConfig config, String space, Path target, Console console) {
        this.config = config;
        this.space = space;
        this.target = target;
        this.console = console;
    }

    /** Exports from a restore point, whose dump it loads into a temporary PostgreSQL; returns whether all is there. */
    public boolean fromBackup(BackupLocation from, Optional<Integer> number) throws IOException {
        Path temporary = TemporaryFiles.createFolder();
        try (BackupTarget backup = from.open(); PointReader point = new PointReader(backup, number)) {
            Dump dump = point.dump(config);
            try (NodeDatabase scratch = NodeDatabase.joinOrCreate(embeddedIn(temporary))) {
                String runner = Migrations.roleOf(new Database(scratch.runner()));
                scratch.asOwner(owner -> {
                    try (Progress progress = console.progress("load the directory", dump.size())) {
                        new Database(owner).run(
                                connection -> new DumpRestore(dump).run(connection, runner, progress::advance));
                    }
                    return null;
                });
                SpaceTree tree = tree(new Database(scratch.runner()));
                ObjectReader reader = new ObjectReader(_ -> Map.of(), null, 1, Runnable::run);
                return new SpaceExport(tree, reader,
                        content -> root -> Optional.of(point.open(tree.pin(content, root))), console).writeTo(target);
            }
        } finally {
            DiskFiles.deleteTree(temporary);
        }
    }

    /**
     * Exports from the directory, the object store and the node in the settings; returns whether all is there.
     *
     * @param others the JDBC URLs or data folders of further nodes
     */
    public boolean fromDatabases(List<String> others) throws IOException {
        Deque<Runnable> cleanups = new ArrayDeque<>();
        ExecutorService threads = Executors.newCachedThreadPool(Threads.named("apidrive-export"));
        try (NodeDatabase node = NodeDatabase.join(config)) {
            List<Database> nodes = new ArrayList<>(List.of(new Database(node.runner())));
            others.forEach(other -> nodes.add(new Database(open(other, cleanups))));
            Database directory = directory(node, cleanups);
            SpaceTree tree = tree(directory);
            NodeDatabases stored = new NodeDatabases(nodes, tree.directory());
            PieceTables tables = PieceTables.of(directory, config);
            ObjectStoreAccess objectStore = new ObjectStoreAccess(config, directory);
            cleanups.push(objectStore::close);
            LargePieces large = tables.large(objectStore, threads, InstantSource.system()).readOnly();
            PieceReader pieces = new PieceReader(tables.sets(), tables.pieces(),
                    new StripeReader(tables.pieces(), stored, InstantSource.system()), large, _ -> false, threads);
            return new SpaceExport(tree, new ObjectReader(stored, null, READ_AHEAD, threads),
                    content -> pieces.of(space, content), console)
                    .writeTo(target);
        } finally {
            threads.shutdownNow();
            cleanups.forEach(Runnable::run);
        }
    }

    /** The servers of a replicated directory run only with their nodes, so a stopped node's own copy is read. */
    private Database directory(NodeDatabase node, Deque<Runnable> cleanups) throws IOException {
        if (!DirectoryCopy.isIdle(config.data())) {
            return node.directory().database();
        }
        DirectoryCopy copy = new DirectoryCopy(config.data());
        cleanups.push(copy::close);
        try {
            copy.start();
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "This node's copy of the directory cannot be used: "
                    + e.getMessage() + ". Name the folder of another full node with --data.");
        }
        console.warn("The names are those of this node's copy of the directory, from "
                + Table.time(copy.lastCommit()) + ".");
        return copy.database();
    }

    private SpaceTree tree(Database directory) {
        return SpaceTree.find(directory, space).orElseThrow(() -> new CommandFailure(ExitCode.FAILED, Table.printable(
                "There is no space " + space + ". Spaces: " + String.join(", ", SpaceTree.names(directory)))));
    }

    private static DataSource open(String node, Deque<Runnable> cleanups) {
        if (!node.startsWith("jdbc:")) {
            NodeDatabase embedded = NodeDatabase.join(embeddedIn(Path.of(node)));
            cleanups.push(embedded::close);
            return embedded.runner();
        }
        HikariDataSource pool = new HikariDataSource();
        cleanups.push(pool::close);
        pool.setDriverClassName(org.postgresql.Driver.class.getName());
        pool.setJdbcUrl(node);
        pool.setMaximumPoolSize(CONNECTIONS);
        return pool;
    }

    private static NodeConfig embeddedIn(Path folder) {
        Map<String, String> environment = Map.of(Setting.DATA.environmentKey(), folder.toString());
        return ConfigReader.read(Settings.of(new Properties(), environment));
    }
}
