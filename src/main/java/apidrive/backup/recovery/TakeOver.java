package apidrive.backup.recovery;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import apidrive.backup.keys.KeyReplacement;
import apidrive.client.cli.Table;
import apidrive.common.wire.NodeId;
import apidrive.directory.dumps.Adoption;
import apidrive.directory.dumps.NetworkDumps;
import apidrive.directory.dumps.SignedDump;
import apidrive.postgres.embedded.DirectoryCopy;
import apidrive.postgres.embedded.EmbeddedDirectory;
import apidrive.postgres.embedded.Maintenance;
import apidrive.postgres.failover.SavedGroup;

/**
 * Makes this machine's copy of a replicated directory that of a lone node, after the other servers are lost.
 * The first change locks the others out, and the last one releases the copy from its group. In between the node
 * answers 503, and the command can be repeated.
 */
public final class TakeOver {
    private static final String STATE = """
            SELECT id, epoch, COALESCE((SELECT number FROM directory.dump_status), 0) FROM directory.identity""";

    /** The directory in the copy, and the number of the last dump that it knows of. */
    private record State(UUID id, long epoch, long lastDump) {
        boolean lacks(SignedDump dump) {
            return dump.directory().equals(id)
                    && (dump.epoch() > epoch || dump.epoch() == epoch && dump.number() > lastDump);
        }
    }

    private final DirectoryTool tool;
    private final PrintWriter out;
    private final Path home;
    private final EmbeddedDirectory files;
    private final SavedGroup group;

    public TakeOver(DirectoryTool tool) {
        this.tool = tool;
        this.out = tool.out();
        this.home = tool.config().data();
        this.files = new EmbeddedDirectory(home);
        this.group = new SavedGroup(home);
    }

    /**
     * Says what can be lost, and goes on only if {@code isConfirmed}. Throws {@link IllegalStateException} with a
     * message for the operator.
     */
    public void run(BooleanSupplier isConfirmed) {
        if (files.group().isEmpty() || !tool.location().canEmbed()) {
            throw new IllegalStateException("This machine has no copy of a directory that several servers share, so "
                    + "there is nothing to take over. Check --data and --directory-embedded. If no server with a copy "
                    + "is left, run 'apidrive directory restore'.");
        }
        NetworkDumps network = tool.askNodes();
        requireAlone(network);
        try (Maintenance maintenance = Maintenance.begin(home)) {
            long epoch = promote(network, isConfirmed);
            tool.location().keepHere();
            group.delete();
            files.leaveGroup();
            describeResult(epoch);
        } catch (IOException e) {
            throw new UncheckedIOException("The take-over has not ended: " + e.getMessage() + ". Check the disk of "
                    + home + ", and run the command again.", e);
        }
    }

    private void requireAlone(NetworkDumps network) {
        List<URI> voters = tool.nodes().runningVoters().stream().filter(url -> !url.equals(tool.config().url()))
                .toList();
        if (!voters.isEmpty()) {
            throw new IllegalStateException("Nothing was changed, because another server of the directory answers: "
                    + list(voters) + ". Two servers go on by themselves; the admin page says what they wait for. If "
                    + "that server is to go, stop it first.");
        }
        tool.nodes().usingDirectory(network).ifPresent(url -> {
            throw new IllegalStateException("Nothing was changed, because the directory still works for " + url + ".");
        });
    }

    private long promote(NetworkDumps network, BooleanSupplier isConfirmed) throws IOException {
        try (DirectoryCopy copy = new DirectoryCopy(home)) {
            start(copy);
            describeCopy(copy, network);
            out.println("Chunks whose copies were all on lost servers are lost too. The network key will be replaced, "
                    + "and all sessions will end. The other servers of the directory must be off for good.");
            if (!isConfirmed.getAsBoolean()) {
                throw new IllegalStateException("Nothing was changed. Answer yes, or add --yes.");
            }
            requireAlone(network);  // the question may have been open for long
            new KeyReplacement(tool.config(), List.of()).replaceNetworkKey();
            tool.nodes().table().markLost(network.silent().stream().filter(url -> !tool.nodes().runs(url)).toList());
            copy.promote();
            long atLeast = network.nextEpoch(state(copy).id());
            return copy.database().inTransaction(connection -> Adoption.adopt(connection, atLeast,
                    tool.config().directory().restoreWindow(), "the copy on " + tool.config().url()));
        }
    }

    private void start(DirectoryCopy copy) throws IOException {
        if (copy.takeBackOldData()) {
            out.println("This server has only the copy from before its last clone, which may lack confirmed changes.");
        }
        try {
            copy.start();
        } catch (IOException e) {
            throw new IllegalStateException("This server's copy of the directory cannot be used: " + e.getMessage()
                    + ". Run 'apidrive directory restore'. Or, if " + EmbeddedDirectory.folder(home) + " has an "
                    + "earlier copy whose name ends in .old, move the present one away, and run this again.", e);
        }
    }

    private void describeCopy(DirectoryCopy copy, NetworkDumps network) {
        NodeId self = tool.nodes().self();
        State state = state(copy);
        tool.requireOwn(state.id());
        out.println(group.roster().map(roster -> PossibleLoss.of(roster, self)).orElse(PossibleLoss.BEHIND).text()
                + " Its last commit is from " + Table.time(copy.lastCommit()) + ".");
        network.dumps().stream().filter(state::lacks).filter(network::isAvailable).findFirst().ifPresent(dump ->
                out.println("The dump " + dump.id() + " of " + DirectoryTool.time(dump) + " is later than this copy. "
                        + "'apidrive directory restore' would lose less."));
    }

    private void describeResult(long epoch) {
        out.println("This server now has the directory, as epoch " + epoch + ". Start it if it is not running. "
                + "Everything has one copy until another node joins.");
        out.println("Copy " + tool.config().network().keyFile().orElseThrow() + " to every node that is left.");
        out.println("A lost machine must get an empty data folder and database before it starts again, and join with "
                + "a token from 'apidrive join-token'.");
    }

    private static State state(DirectoryCopy copy) {
        return copy.database().first(STATE, row -> new State(row.getObject(1, UUID.class), row.getLong(2),
                row.getLong(3))).orElseThrow();
    }

    private static String list(List<URI> urls) {
        return urls.stream().map(URI::toString).collect(Collectors.joining(", "));
    }
}
