package apidrive.backup.recovery;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.backup.keys.CommandPeers;
import apidrive.backup.keys.NodeKeys;
import apidrive.client.cli.Table;
import apidrive.cluster.membership.KnownDirectory;
import apidrive.cluster.membership.PeerTable;
import apidrive.cluster.transport.PeerClient;
import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Database;
import apidrive.common.sql.Schema;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.text.Formats;
import apidrive.directory.base.connection.UnconfirmedReads;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.Adoption;
import apidrive.directory.dumps.LocalDumps;
import apidrive.directory.dumps.NetworkDumps;
import apidrive.directory.dumps.SignedDump;
import apidrive.postgres.database.DirectoryLocation;
import apidrive.postgres.database.NodeDatabase;
import apidrive.postgres.embedded.EmbeddedDirectory;

/**
 * The databases and peers of a full node's machine, for the commands of {@code apidrive directory}. The node and its
 * peers may be running or not. Methods throw {@link IllegalStateException} with a message for the operator.
 */
public final class DirectoryTool {
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(5);  // then no standby is there to confirm
    private static final String IDENTITY = "SELECT id, encrypted_key FROM directory.identity";
    private static final String EPOCH = "SELECT epoch FROM directory.identity";
    private static final String ROW = "%-12s  %-18s  %5s  %9s  %8s  %s";

    private record Identity(UUID id, String encryptedKey) {
    }

    private final NodeConfig config;
    private final PrintWriter out;
    private final MasterKey masterKey;
    private final PeerClient client;
    private final NodeDatabase node;

    private DirectoryTool(NodeConfig config, PrintWriter out) {
        this.config = config;
        this.out = out;
        this.masterKey = NodeKeys.read(config).master().orElseThrow(() -> new IllegalStateException("The master key "
                + config.access().masterKeyFile() + " is missing. Copy it there, or name it with --master-key-file."));
        this.node = NodeDatabase.joinOrCreate(config);
        this.client = CommandPeers.client(config);
    }

    /** Runs a command, whose messages go to {@code out}. On a new machine, this creates the node's database. */
    public static void run(NodeConfig config, PrintWriter out, Consumer<DirectoryTool> command) {
        DirectoryTool tool = new DirectoryTool(config, out);
        try (tool.node; tool.client) {
            command.accept(tool);
        } catch (SqlFailure e) {
            throw new IllegalStateException("A database failed: " + e.getMessage() + ". Check that it runs, and that "
                    + "the settings name the role that owns the directory's tables. Then run the command again.", e);
        }
    }

    /** Prints all dumps, the newest first. */
    public void listDumps() {
        NetworkDumps network = askNodes();
        if (network.dumps().isEmpty()) {
            throw noDump();
        }
        boolean isOneDrive = network.dumps().stream().map(SignedDump::directory).distinct().count() == 1;
        out.println(ROW.formatted("ID", "TIME", "EPOCH", "FILES", "SIZE", "").stripTrailing());
        for (SignedDump dump : network.dumps()) {
            String note = (isOneDrive ? "" : "directory " + dump.directory() + " ")
                    + (network.isAvailable(dump) ? "" : "(on no server that answers)");
            out.println(ROW.formatted(dump.id(), time(dump), dump.epoch(), dump.files(), Formats.bytes(dump.size()),
                    note).stripTrailing());
        }
    }

    /** Makes the directory in the database the current one, for example after a DBA has restored a backup. */
    public void adopt() {
        NetworkDumps network = askNodes();
        if (isStalledGroup()) {
            throw new IllegalStateException("The servers of the directory cannot confirm a change. Start them. If "
                    + "they are lost, run 'apidrive directory take-over'.");
        }
        if (!Schema.DIRECTORY.existsIn(location().database())) {
            throw new IllegalStateException("The database has no directory. Restore a backup into it first.");
        }
        location().migrate();
        UUID id = present().orElseThrow(() -> new IllegalStateException("The database has no directory."));
        requireOwn(id);
        long epoch = location().asOwner(owner -> new Database(owner).inTransaction(connection -> Adoption.adopt(
                connection, network.nextEpoch(id), config.directory().restoreWindow(), "a restored database")));
        out.println("Adopted the directory as epoch " + epoch + ". All sessions have ended. Repeat the revocations "
                + "that were made after the backup.");
    }

    /** Collects what the nodes remember, and names those that do not answer. */
    NetworkDumps askNodes() {
        if (!Schema.NODE.existsIn(database())) {
            node.migrate(Schema.NODE);
        }
        NetworkDumps network = new NetworkDumps(localDumps(), client, nodes().urls(), masterKey);
        network.silent().stream().filter(url -> !url.equals(config.url())).forEach(url ->
                out.println(url + " does not answer. It may know of a later dump or epoch."));
        return network;
    }

    /** Returns the id of the directory in the database; empty if there is none, or the database does not answer. */
    Optional<UUID> present() {
        Optional<Identity> found;
        try {
            found = location().isKnown() ? location().database().first(IDENTITY,
                    row -> new Identity(row.getObject(1, UUID.class), row.getString(2))) : Optional.empty();
        } catch (SqlFailure failure) {
            return Optional.empty();
        } catch (IllegalStateException e) {
            throw new IllegalStateException(e.getMessage() + " If its files are damaged, stop this server, rename "
                    + config.data().resolve("directory") + ", and run 'apidrive directory restore'.", e);
        }
        if (found.isPresent() && masterKey.decrypt(found.get().encryptedKey()).isEmpty()) {
            throw new IllegalStateException("The directory in the database has another master key than "
                    + config.access().masterKeyFile() + ".");
        }
        return found.map(Identity::id);
    }

    /** Whether the directory is an embedded one with several servers, which cannot confirm a commit now. */
    boolean isStalledGroup() {
        try {
            return isInGroup() && location().database().autocommit(connection -> {
                connection.setNetworkTimeout(Runnable::run, (int) COMMIT_TIMEOUT.toMillis());
                return !Sql.exists(connection, UnconfirmedReads.WRITE);
            });
        } catch (SqlFailure failure) {
            return true;
        }
    }

    boolean isInGroup() {
        return location().canEmbed() && new EmbeddedDirectory(config.data()).group().isPresent()
                || location().isKnown() && location().group().isPresent();
    }

    /** Returns the epoch of the {@linkplain #present present} directory. */
    long presentEpoch() {
        return location().database().first(EPOCH, row -> row.getLong(1)).orElseThrow();
    }

    /** Throws if this node belongs to another drive. */
    void requireOwn(UUID directory) {
        new KnownDirectory(database()).id().filter(own -> !own.uuid().equals(directory))
                .ifPresent(own -> {
                    throw new IllegalStateException("This server belongs to the directory " + own.uuid() + ", not to "
                            + directory + ". Use another server, or an empty database with the two key files.");
                });
    }

    DirectoryLocation location() {
        return node.directory();
    }

    /** The node's own database. */
    Database database() {
        return new Database(node.runner());
    }

    LocalDumps localDumps() {
        return new LocalDumps(database());
    }

    Nodes nodes() {
        return new Nodes(config, new PeerTable(database()), client, masterKey);
    }

    MasterKey masterKey() {
        return masterKey;
    }

    NodeConfig config() {
        return config;
    }

    PrintWriter out() {
        return out;
    }

    IllegalStateException noDump() {
        return new IllegalStateException(config.network().isOpen() ? "A node of an open network makes no dumps."
                : "No server that answers has a dump that this master key opens. Start the other servers, or name "
                        + "one with --join URL.");
    }

    static String time(SignedDump dump) {
        return Table.time(dump.at());
    }
}
