package apidrive.postgres.failover;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import apidrive.common.job.Threads;
import apidrive.postgres.database.DirectoryLocation;
import apidrive.postgres.embedded.EmbeddedDirectory;
import apidrive.postgres.embedded.FolderLock;
import apidrive.postgres.embedded.ReplicatedServer;
import apidrive.postgres.embedded.ServerPlan;
import apidrive.postgres.failover.rules.DirectoryGroup;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Server;
import apidrive.postgres.raft.RaftRegister;
import apidrive.postgres.raft.Voter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node in one group: it follows Raft's record, and, if it can be a voter, keeps a server.
 * {@link #step} and {@link #close} are for one thread; the other methods are thread-safe.
 */
final class GroupMember implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMember.class);
    /** Longer than Raft needs to replace its leader. */
    private static final Duration MAJORITY_TIMEOUT = Duration.ofSeconds(7);
    private static final Duration IDLE = Duration.ofMillis(250);

    /** {@code wake} makes the next step begin at once. */
    record Setup(Path home, DirectoryLocation location, RaftRegister.Peers peers, ServerKeeper.Surroundings node,
            Runnable wake) {
    }

    private record Parsed(long version, GroupRecord record) {
    }

    private final UUID group;
    private final Setup setup;
    private final Path raftFolder;
    private final Optional<FolderLock> lock;  // empty if this node cannot be a voter
    /** Follows the record while a step takes long, such as a clone. */
    private final ExecutorService follower = Executors.newSingleThreadExecutor(Threads.named("apidrive-roster"));
    private final RaftRegister register;
    private final PortCheck ports;
    private volatile Optional<ServerKeeper> keeper = Optional.empty();
    private volatile Optional<Parsed> parsed = Optional.empty();
    private Optional<Roster> followed = Optional.empty();

    /** Data of a lone node or of another group is set aside, and kept. */
    GroupMember(UUID group, Setup setup) {
        EmbeddedDirectory files = new EmbeddedDirectory(setup.home());
        this.group = group;
        this.setup = setup;
        this.raftFolder = raftFolder(setup.home());
        if (!files.group().equals(Optional.of(group)) && setup.location().canEmbed()) {
            if (files.exists() || files.group().isPresent()) {
                LOG.warn("The directory has moved to other servers. Its earlier state is in {}.", files.setAside());
            }
            files.assignTo(group);
        }
        this.lock = files.group().filter(group::equals)
                .map(_ -> FolderLock.acquire(EmbeddedDirectory.folder(setup.home())));
        try {
            this.register = RaftRegister.open(raftFolder, group, setup.peers(), this::noticeChange);
        } catch (RuntimeException e) {
            lock.ifPresent(FolderLock::close);
            throw e;
        }
        this.ports = PortCheck.start(this::otherStandbys);
        noticeChange();
    }

    /** Returns the folder of the Raft state, below that of the node. */
    static Path raftFolder(Path home) {
        return EmbeddedDirectory.folder(home).resolve("raft");
    }

    UUID group() {
        return group;
    }

    RaftRegister register() {
        return register;
    }

    Optional<ServerKeeper> keeper() {
        return keeper;
    }

    boolean hasMajority() {
        return register.sinceMajority().compareTo(MAJORITY_TIMEOUT) < 0;
    }

    Optional<DirectoryGroup.View> view() {
        return register.current().map(value ->
                new DirectoryGroup.View(recordOf(value).roster(), ids(value), hasMajority(), ports.unreachable()));
    }

    boolean isOwn(Server server) {
        return server.id().equals(register.id());
    }

    /** See {@link ReplicatedDirectory#isNeeded}. */
    boolean isNeeded() {
        return view().map(view -> view.voters().contains(register.id())
                || view.roster().server(register.id()).isPresent()).orElse(true);
    }

    /** See {@link ReplicatedDirectory#isLastServer}. */
    boolean isLastServer() {
        return view().filter(view -> view.roster().servers().stream()
                .allMatch(server -> server.isLeaving() || isOwn(server))).isPresent() && isNeeded();
    }

    /** See {@link DirectoryGroup#compareAndSet}. */
    boolean compareAndSet(Roster expected, Roster next) {
        return register.current().filter(value -> recordOf(value).roster().equals(expected)
                && register.compareAndSet(value.version(), recordOf(value).withRoster(next).bytes())).isPresent();
    }

    /** Does one step; returns how long to wait for a change of the record before the next. */
    Duration step() throws SQLException, IOException {
        Optional<RaftRegister.Value> value = register.current().filter(_ -> hasMajority());
        if (lock.isEmpty() || value.isEmpty()) {
            if (keeper.isPresent()) {
                keeper.get().pause();
            }
            return IDLE;
        }
        GroupRecord record = recordOf(value.get());
        changeVoters(value.get().version(), record.roster());
        if (record.roster().server(register.id()).isPresent()) {
            register.prepareToVote();
        } else if (RaftRegister.groupIn(raftFolder).isPresent()) {
            if (!ids(value.get()).contains(register.id())) {
                closeKeeper();
                register.retire();
            }
            return IDLE;
        }
        if (keeper.filter(running -> running.id().equals(register.id())).isEmpty()) {
            closeKeeper();  // the Raft state can be lost while the node runs
            ServerPlan.Exposure exposure = setup.location().port().exposure();
            keeper = Optional.of(
                    new ServerKeeper(ReplicatedServer.open(setup.home(), exposure), register, setup.node()));
        }
        return keeper.get().step(value.get().version(), record);
    }

    @Override
    public void close() {
        ports.close();
        register.close();
        follower.shutdown();
        closeKeeper();
        lock.ifPresent(FolderLock::close);
        try {
            follower.awaitTermination(MAJORITY_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** A new server votes only once it has caught up: one that cannot reach the primary must not count. */
    private void changeVoters(long version, Roster roster) {
        register.changeVoters(version, roster.servers().stream().map(Server::id).collect(Collectors.toSet()),
                roster.servers().stream().filter(server -> server.duty() != Server.Duty.NONE && !server.isLeaving())
                        .map(server -> new Voter(server.id(), server.address().node(), server.address().url()))
                        .toList());
    }

    private List<Server> otherStandbys() {
        return register.current().map(value -> recordOf(value).roster()).stream()
                .flatMap(roster -> roster.servers().stream().filter(roster::confirms))
                .filter(server -> !isOwn(server)).toList();
    }

    private void noticeChange() {
        setup.wake().run();
        try {
            follower.execute(this::follow);
        } catch (RejectedExecutionException _) {
            LOG.debug("the record has changed while the node stops");
        }
    }

    private void follow() {
        Optional<GroupRecord> record = Optional.ofNullable(register).flatMap(RaftRegister::current)
                .map(this::recordOf);
        if (record.isEmpty()) {
            return;
        }
        Roster roster = record.get().roster();
        if (followed.filter(old -> old.epoch() != roster.epoch() || old.phase() != roster.phase()).isPresent()) {
            keeper.ifPresent(ServerKeeper::cancelClone);
        }
        RosterLog.logChanges(followed, roster);
        followed = Optional.of(roster);
        try {
            if (roster.phase() == Roster.Phase.OPEN) {
                setup.location().follow(record.get().address(group));
            }
        } catch (IllegalStateException e) {
            LOG.warn("Commands on this machine may not find the directory. {}", e.getMessage());
        }
    }

    /** Parses each version once. */
    private GroupRecord recordOf(RaftRegister.Value value) {
        Parsed current = parsed.filter(last -> last.version() == value.version())
                .orElseGet(() -> new Parsed(value.version(), GroupRecord.parse(value.bytes())));
        parsed = Optional.of(current);
        return current.record();
    }

    private void closeKeeper() {
        keeper.ifPresent(ServerKeeper::close);
        keeper = Optional.empty();
    }

    private static Set<UUID> ids(RaftRegister.Value value) {
        return value.voters().stream().map(Voter::id).collect(Collectors.toSet());
    }
}
