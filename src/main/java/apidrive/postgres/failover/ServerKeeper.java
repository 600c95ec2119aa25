package apidrive.postgres.failover;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;

import apidrive.postgres.embedded.PageScan;
import apidrive.postgres.embedded.ReplicatedServer;
import apidrive.postgres.failover.rules.Action;
import apidrive.postgres.failover.rules.Action.Plain;
import apidrive.postgres.failover.rules.LocalServer;
import apidrive.postgres.failover.rules.Observation;
import apidrive.postgres.failover.rules.Observation.Contact;
import apidrive.postgres.failover.rules.Observation.Intent;
import apidrive.postgres.failover.rules.Pages;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.ServerAddress;
import apidrive.postgres.failover.rules.Supervisor;
import apidrive.postgres.raft.RaftRegister;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link Supervisor} of one voter on its real server: observes, asks, and acts. For one thread. */
final class ServerKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServerKeeper.class);
    private static final Duration IDLE = Duration.ofMillis(250);
    private static final Duration URGENT = Duration.ofMillis(25);  // while requests wait for a primary or a standby
    private static final Duration CLONE_TIMEOUT = Duration.ofSeconds(60);  // for each statement, such as a checkpoint
    private static final Contact OWN_SERVER = new Contact(Duration.ZERO, Duration.ZERO);

    /**
     * The node around the server.
     *
     * @param address      returns this voter's address, given the port of its server
     * @param holdRequests returns when no node has a transaction on the primary, or after some seconds
     * @param pages        returns what is known about this voter's copy
     * @param reportDamage see {@link ReplicatedDirectory#reportDamage}
     */
    record Surroundings(Function<Integer, ServerAddress> address, GroupNetwork network, Supplier<Intent> intent,
            Runnable holdRequests, Supplier<Pages> pages, Consumer<String> reportDamage) {
    }

    private final ReplicatedServer server;
    private final RaftRegister register;
    private final Surroundings node;
    private final UUID id;
    private final Supervisor supervisor;
    private final LocalPostgres local;
    private final PasswordChange passwords;
    private Optional<PrimaryProbe> probe = Optional.empty();
    private List<Object> probed = List.of();
    private volatile Optional<Session> cloning = Optional.empty();
    private volatile boolean isCancelled;  // since the step began
    private volatile boolean isWorking;

    /** Takes over {@code server}, and closes it in the end. */
    ServerKeeper(ReplicatedServer server, RaftRegister register, Surroundings node) {
        this.server = server;
        this.register = register;
        this.node = node;
        this.id = register.id();
        this.supervisor = new Supervisor(id);
        this.local = new LocalPostgres(server, id);
        this.passwords = new PasswordChange(server);
    }

    UUID id() {
        return id;
    }

    /** Does one step; returns how long to wait for a change of the record before the next. */
    Duration step(long version, GroupRecord record) throws SQLException, IOException {
        Roster roster = record.roster();
        isCancelled = false;
        server.limitLogs();
        Observation seen = observe(record);
        Action action = supervisor.next(roster, seen, System.nanoTime());
        if (action instanceof Action.Propose propose) {
            GroupRecord next = record.withRoster(propose.next());
            return register.compareAndSet(version, next.bytes()) ? Duration.ZERO : URGENT;
        }
        Plain plain = (Plain) action;
        act(plain, record);
        if (!plain.isIdle()) {
            return plain == Plain.SET_CONFIRMERS || plain == Plain.DETACH ? URGENT : Duration.ZERO;
        }
        if (!(seen.local() instanceof LocalServer.Unavailable)) {
            passwords.step(record, seen.local() instanceof LocalServer.Primary)
                    .ifPresent(next -> register.compareAndSet(version, next.bytes()));
        }
        boolean isUrgent = roster.phase() != Roster.Phase.OPEN || roster.ending().isPresent()
                || seen.local() instanceof LocalServer.Primary primary && !primary.standbys().isEmpty()
                        && !roster.confirmers().isAlone() && roster.confirmers().standbys().isEmpty();
        return isUrgent ? URGENT : IDLE;
    }

    /** Call this in place of a step while the record may be out of date. The server goes on as it is. */
    void pause() throws IOException {
        stopProbe();
        server.limitLogs();
    }

    /** Whether the server was the primary, a streaming standby or not needed at the last step. Thread-safe. */
    boolean isWorking() {
        return isWorking;
    }

    /** Returns the last error that the server has logged. Thread-safe. */
    Optional<String> lastError() {
        return server.lastError();
    }

    /** Makes a running clone fail at once. Thread-safe. */
    void cancelClone() {
        isCancelled = true;
        cloning.ifPresent(Session::close);
    }

    @Override
    public void close() {
        stopProbe();
        local.close();
        server.close();
    }

    private Observation observe(GroupRecord record) {
        Roster roster = record.roster();
        LocalServer state = local.observe(record);
        boolean isIdle = roster.server(id).isEmpty() && state == LocalServer.Unavailable.MISSING;
        isWorking = isIdle || state instanceof LocalServer.Primary
                || state instanceof LocalServer.Standby standby && standby.isStreaming();
        Contact contact = OWN_SERVER;
        if (isIdle || roster.primary().id().equals(id)) {
            stopProbe();
        } else {
            contact = probe(record).contact();
        }
        return new Observation(node.address().apply(server.port()), node.intent().get(), state, node.pages().get(),
                contact, node.network().lost(roster), node.network().forgotten(roster), Instant.now());
    }

    private PrimaryProbe probe(GroupRecord record) {
        List<Object> target =
                List.of(record.roster().epoch(), record.roster().primary().address(), record.passwords());
        if (probe.isEmpty() || !probed.equals(target)) {
            stopProbe();
            probe = Optional.of(PrimaryProbe.start(record));
            probed = target;
        }
        return probe.get();
    }

    private void stopProbe() {
        probe.ifPresent(PrimaryProbe::close);
        probe = Optional.empty();
    }

    private void act(Plain action, GroupRecord record) throws SQLException, IOException {
        if (!action.isIdle()) {
            LOG.debug("directory server acts action={} epoch={}", action, record.roster().epoch());
        }
        switch (action) {
            case WAIT -> { }
            case RESTART -> {
                local.restart();  // first: a full disk must not keep a deposed primary running
                server.savePasswords(record.passwords());
            }
            case HAND_OVER -> {
                local.checkpoint();  // so that the shutdown has little to write while requests wait
                node.holdRequests().run();
                local.restart();
            }
            case DETACH -> local.detach();
            case FOLLOW -> {
                server.savePasswords(record.passwords());
                local.follow(record);
            }
            case PROMOTE -> local.promote(record.roster());
            case SET_CONFIRMERS -> local.setConfirmers(record.roster());
            case CLONE -> copyPrimary(record);
            case DELETE_OLD_DATA -> server.deleteOldData();
            case DISCARD -> {
                server.discard();
                LOG.info("this node is no voter of the directory any more, and has deleted its copy");
            }
        }
    }

    private void copyPrimary(GroupRecord record) throws SQLException, IOException {
        long begin = System.nanoTime();
        URI from = record.roster().primary().address().url();
        DataSource source = record.primaryForStandbys(CLONE_TIMEOUT);
        try (Session session = new Session(() -> source)) {
            cloning = Optional.of(session);
            Connection primary = session.connection();
            if (isCancelled) {
                return;
            }
            Path draft = server.newDraft(BaseBackup.size(primary));
            LOG.info("cloning the directory from={}", from);
            long bytes = new BaseBackup(primary, draft).copy();
            server.useDraft();
            supervisor.recordClone();
            LOG.info("directory cloned from={} bytes={} took_ms={}", from, bytes,
                    Duration.ofNanos(System.nanoTime() - begin).toMillis());
        } catch (SQLException e) {
            if (PageScan.isDamage(e)) {
                node.reportDamage().accept(e.getMessage());
            }
            throw e;
        } finally {
            cloning = Optional.empty();
            server.deleteDraft();
        }
    }
}
