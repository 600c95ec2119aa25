package apidrive.postgres.failover;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.cluster.membership.Membership;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.config.NodeConfig;
import apidrive.common.job.Threads;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.secret.MasterKey;
import apidrive.postgres.database.DirectoryAddress;
import apidrive.postgres.database.DirectoryLocation;
import apidrive.postgres.embedded.Maintenance;
import apidrive.postgres.embedded.PageScanJob;
import apidrive.postgres.embedded.ServerPlan;
import apidrive.postgres.failover.rules.DirectoryGroup;
import apidrive.postgres.failover.rules.Observation.Intent;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Server;
import apidrive.postgres.failover.rules.ServerAddress;
import apidrive.postgres.raft.RaftRegister;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A full node's part in the group that replicates an embedded directory. Its thread joins the group that the
 * directory's address names, and is idle if there is none. Thread-safe.
 */
public final class ReplicatedDirectory implements DirectoryGroup, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedDirectory.class);
    private static final Duration IDLE = Duration.ofMillis(500);
    private static final Duration MAX_RETRY_PAUSE = Duration.ofSeconds(4);  // the supervisor's timers need steps

    /** The parts of the node that the group uses. */
    public record Parts(DirectoryLocation location, DirectoryConnection connection, Membership membership,
            PeerClient client, MasterKey masterKey, PageScanJob scan) {
    }

    private final NodeConfig config;
    private final Parts node;
    private final GroupNetwork network;
    private final SwitchRoutes switches;
    private final Semaphore changes = new Semaphore(0);
    private final Thread thread = Threads.named("apidrive-supervisor").newThread(this::run);
    private volatile Optional<GroupMember> member = Optional.empty();
    private volatile Optional<String> failure = Optional.empty();
    private volatile boolean isStopping;
    private volatile boolean isClosed;
    private Duration retryPause = IDLE;
    private boolean wasInMaintenance;

    public ReplicatedDirectory(NodeConfig config, Parts node) {
        this.config = config;
        this.node = node;
        this.network = new GroupNetwork(node.membership(), config.network().healDelay());
        this.switches = new SwitchRoutes(node.client(), node.masterKey(), node.connection()::holdRequests);
    }

    public List<PeerRoute> routes() {
        Supplier<Optional<RaftRegister>> register = () -> member.map(GroupMember::register);
        Runnable recordDamage = () -> node.scan().recordDamage("another node has met it; see the log of that node");
        return Stream.of(switches.routes(recordDamage), RaftRegister.routes(register),
                List.of(PasswordRoute.of(node.masterKey(), register))).flatMap(List::stream).toList();
    }

    public void start() {
        thread.start();
    }

    /**
     * Returns the directory's address for another full node. The first call on a lone node founds the group, which
     * restarts the directory while requests wait.
     */
    public Optional<DirectoryAddress> addressForPeers() {
        if (node.location().embedded().isPresent()) {
            node.connection().holdRequests();
            ServerPlan.Exposure exposure = node.location().port().exposure();
            node.location().share(directory ->
                    GroupFounder.found(config.data(), directory, exposure, port -> address(exposure, port)));
            changes.release();
            node.connection().awaitUsable();
        }
        return node.location().addressForPeers();
    }

    /** Tells the node of the primary, or this node if it is alone, that a statement has met a damaged page there. */
    public void reportDamage(String cause) {
        Optional<Server> elsewhere = view().map(view -> view.roster().primary())
                .filter(primary -> !primary.address().node().equals(node.membership().id()));
        if (elsewhere.isPresent() && !elsewhere.get().isDamaged()) {
            LOG.warn("the primary of the directory has a damaged page cause={}", cause);
            switches.reportDamage(elsewhere.get().address());
        } else if (node.location().host().equals(Optional.of(node.membership().id().uuid()))) {
            node.scan().recordDamage(cause);
        }
    }

    /** False if this node is in a group, and has heard of no majority for some seconds. */
    public boolean hasMajority() {
        return member.map(GroupMember::hasMajority).orElse(true);
    }

    /** Whether this node is a voter, or has a server that others rely on. True while that is unknown. */
    public boolean isNeeded() {
        return member.filter(GroupMember::isNeeded).isPresent();
    }

    /** Whether the directory would have no server without this node. */
    public boolean isLastServer() {
        return member.filter(GroupMember::isLastServer).isPresent();
    }

    @Override
    public Optional<View> view() {
        return member.flatMap(GroupMember::view);
    }

    /** Returns why this node's own server last failed to start, clone or stream; empty while it works. */
    public Optional<String> localProblem() {
        return failure.or(() -> member.flatMap(GroupMember::keeper).filter(keeper -> !keeper.isWorking())
                .flatMap(ServerKeeper::lastError));
    }

    @Override
    public boolean compareAndSet(Roster expected, Roster next) {
        return member.filter(own -> own.compareAndSet(expected, next)).isPresent();
    }

    /**
     * Waits until the other voters can do without this one, as long as {@link HandOver} allows. The node's own
     * requests must have ended. Calls from peers need not reach it any more.
     */
    public void handOver() {
        isStopping = true;
        member.ifPresent(own -> {
            own.keeper().ifPresent(ServerKeeper::cancelClone);
            own.register().stopVoting();
            changes.release();
            new HandOver(own, switches).await();
        });
    }

    /** Stops this node's server. */
    @Override
    public void close() {
        isClosed = true;
        member.flatMap(GroupMember::keeper).ifPresent(ServerKeeper::cancelClone);
        changes.release();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private ServerAddress address(ServerPlan.Exposure exposure, int port) {
        return new ServerAddress(node.membership().id(), config.url(), config.zone(), node.location().port().host(),
                port, exposure.certificate());
    }

    private void run() {
        try {
            while (!isClosed) {
                changes.tryAcquire(step().toNanos(), TimeUnit.NANOSECONDS);
                changes.drainPermits();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            leave();
        }
    }

    private Duration step() {
        try {
            joinGroup();
            Duration pause = member.isPresent() ? member.get().step() : IDLE;
            if (member.flatMap(GroupMember::keeper).map(ServerKeeper::isWorking).orElse(true)) {
                failure = Optional.empty();
                retryPause = IDLE;
            }
            return pause;
        } catch (SQLException | IOException | RuntimeException | Error e) {
            Optional<String> cause = Optional.of(String.valueOf(e.getMessage()));
            if (!failure.equals(cause) && !isStopping) {
                LOG.warn("this node's server of the directory has a problem; retrying cause={}", cause.get());
                LOG.debug("the failed step", e);
            }
            failure = cause;
            Duration pause = retryPause;
            retryPause = pause.compareTo(MAX_RETRY_PAUSE) < 0 ? pause.multipliedBy(2) : pause;
            return pause;
        }
    }

    private void joinGroup() {
        if (Maintenance.isActive(config.data())) {
            wasInMaintenance = true;
            leave();
            return;
        }
        if (wasInMaintenance) {
            node.location().refresh();
            wasInMaintenance = false;
        }
        Optional<UUID> group = node.location().groupToJoin();
        if (!member.map(GroupMember::group).equals(group)) {
            leave();
            member = group.map(id -> new GroupMember(id, setup()));
        }
    }

    private GroupMember.Setup setup() {
        ServerPlan.Exposure exposure = node.location().port().exposure();
        return new GroupMember.Setup(config.data(), node.location(),
                new RaftRegister.Peers(node.client(), node.masterKey(), node.membership().id(), config.url(),
                        network::fullNodes),
                new ServerKeeper.Surroundings(port -> address(exposure, port), network, this::intent,
                        () -> switches.holdRequests(network.fullNodes()), node.scan()::pages, this::reportDamage),
                changes::release);
    }

    private Intent intent() {
        if (isStopping) {
            return Intent.STOP;
        }
        return network.isDrained() || !node.location().canEmbed() ? Intent.DRAIN : Intent.STAY;
    }

    private void leave() {
        Optional<GroupMember> old = member;
        member = Optional.empty();
        old.ifPresent(GroupMember::close);
    }
}
