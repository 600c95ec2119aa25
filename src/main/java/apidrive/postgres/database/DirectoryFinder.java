package apidrive.postgres.database;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.cluster.membership.KnownDirectory;
import apidrive.cluster.membership.KnownDirectory.Position;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.directory.base.connection.ConnectionQueue;
import apidrive.directory.base.connection.DirectoryRefusal;
import apidrive.directory.base.connection.DirectorySource;
import apidrive.directory.base.connection.DirectoryState;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.DumpHolder;
import apidrive.directory.dumps.LaterDumps;
import apidrive.directory.dumps.LocalDumps;
import apidrive.directory.dumps.PeerDumps;
import apidrive.postgres.database.DirectoryAddressRoute.Answer;
import apidrive.postgres.database.DirectoryLocation.Kind;
import apidrive.postgres.failover.rules.Failover;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the directory for a running full node. While the node cannot use it, this asks the peers where it is, and so
 * follows new passwords and a restore on another machine. It starts a new drive only if no peer belongs to one.
 */
public final class DirectoryFinder implements DirectorySource {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryFinder.class);
    private static final int CONNECTION_ATTEMPTS = 4;  // one second in all; then the node asks where it has moved
    private static final int MAX_PEERS = 5;  // per search; the next one asks others

    /** The nodes to ask: the seeds and known members of a closed network. */
    public record Peers(PeerClient client, Supplier<List<URI>> urls) {
    }

    private final DirectoryLocation location;
    private final KnownDirectory known;
    private final LocalDumps dumps;
    private final MasterKey masterKey;
    private final boolean startsDrive;
    private volatile Optional<Peers> peers = Optional.empty();
    private volatile BooleanSupplier hasMajority = () -> true;

    /** {@code startsDrive} says whether the settings let this node start a drive. */
    public DirectoryFinder(DirectoryLocation location, KnownDirectory known, LocalDumps dumps, MasterKey masterKey,
            boolean startsDrive) {
        this.location = location;
        this.known = known;
        this.dumps = dumps;
        this.masterKey = masterKey;
        this.startsDrive = startsDrive;
    }

    public void setPeers(Peers others, BooleanSupplier groupHasMajority) {
        hasMajority = groupHasMajority;
        peers = Optional.of(others);
    }

    @Override
    public boolean find(Optional<DirectoryState> last) {
        if (location.refresh()) {
            return true;
        }
        if (location.kind().isPresent() && !mayHaveMoved(last)) {
            return false;
        }
        List<Answer> answers = ask();
        Optional<DirectoryAddress> address = answers.stream().filter(this::isCurrent)
                .flatMap(answer -> answer.address().stream()).findFirst();
        if (address.isPresent() && location.moveTo(address.get())) {
            return true;
        }
        if (location.kind().isPresent()) {
            return false;
        }
        if (answers.stream().anyMatch(Answer::isWrongKey)) {
            throw new DirectoryRefusal(DirectoryState.WRONG_KEY, "a peer cannot decrypt what this node encrypts");
        }
        if (known.position().isPresent() || !mayCreate(answers)) {
            throw new DirectoryRefusal(address.isPresent() || answers.isEmpty() && startsDrive ? DirectoryState.EMPTY
                    : DirectoryState.NOT_FOUND, answers.size() + " peers answered, none with a usable address");
        }
        return location.createHere();
    }

    @Override
    public boolean mayCreate() {
        return mayCreate(ask());
    }

    @Override
    public void compareWithDumps(Database directory) {
        peers.ifPresent(others -> {
            List<DumpHolder.Memory> nodes = new ArrayList<>(List.of(dumps.list()));
            nodes.addAll(PeerDumps.listAll(others.client(), others.urls().get()).values());
            LaterDumps.compare(directory, nodes);
        });
    }

    @Override
    public Connection open() throws SQLException {
        return location.pools().runner().getConnection();
    }

    @Override
    public Connection openForCheck() throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                return location.pools().heartbeat().getConnection();
            } catch (SQLTransientConnectionException e) {
                if (attempt == CONNECTION_ATTEMPTS || isInNodeDatabase()) {
                    throw e;
                }
            }
        }
    }

    @Override
    public boolean awaitIdle() {
        return location.awaitIdle();
    }

    @Override
    public Failover failover() {
        if (location.group().isEmpty()) {
            return Failover.EXTERNAL;
        }
        return hasMajority.getAsBoolean() ? Failover.POSSIBLE : Failover.NO_MAJORITY;
    }

    @Override
    public ConnectionQueue queue() {
        return location.queue();
    }

    @Override
    public boolean isInNodeDatabase() {
        return location.kind().equals(Optional.of(Kind.NODE_DATABASE));
    }

    @Override
    public boolean isRemote() {
        return location.kind().filter(kind -> kind == Kind.CONFIGURED || kind == Kind.FROM_PEER).isPresent();
    }

    @Override
    public int migrate() {
        return location.migrate();
    }

    /** A directory on this machine is given up only if it is out of date. A working group names its primary. */
    private boolean mayHaveMoved(Optional<DirectoryState> last) {
        return switch (location.kind().orElseThrow()) {
            case CONFIGURED -> false;
            case FROM_PEER -> last.filter(state -> state != DirectoryState.UNREACHABLE
                    || failover() != Failover.POSSIBLE).isPresent();
            case EMBEDDED, NODE_DATABASE ->
                    last.filter(state -> state == DirectoryState.BEHIND || state == DirectoryState.EMPTY).isPresent();
        };
    }

    private boolean mayCreate(List<Answer> answers) {
        Optional<Kind> kind = location.kind();
        return (startsDrive || kind.equals(Optional.of(Kind.CONFIGURED))) && !kind.equals(Optional.of(Kind.FROM_PEER))
                && answers.stream().allMatch(answer -> answer.drive().isEmpty());
    }

    /** Whether the peer uses this node's directory, in the latest epoch that this node has seen or a later one. */
    private boolean isCurrent(Answer answer) {
        Optional<Position> own = known.position();
        return own.isEmpty() || answer.drive().filter(theirs -> theirs.directory().equals(own.get().directory())
                && theirs.epoch() >= own.get().epoch()).isPresent();
    }

    private List<Answer> ask() {
        List<URI> urls = new ArrayList<>(peers.map(others -> others.urls().get()).orElse(List.of()));
        Collections.shuffle(urls);
        List<Answer> answers = new ArrayList<>();
        for (URI url : urls.subList(0, Math.min(urls.size(), MAX_PEERS))) {
            try {
                Answer answer = DirectoryAddressRoute.ask(peers.orElseThrow().client(), url, masterKey);
                answers.add(answer);
                if (answer.address().isPresent() && isCurrent(answer)) {
                    break;
                }
            } catch (ProblemException | PeerFailure | IllegalArgumentException e) {
                LOG.debug("peer did not say where the directory is url={} cause={}", url, e.getMessage());
            }
        }
        return answers;
    }
}
