package apidrive.directory.base.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import apidrive.cluster.release.DirectorySigner;
import apidrive.common.job.Activity;
import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.DamageWatch;
import apidrive.common.sql.Database;
import apidrive.directory.base.connection.DirectoryCheck.Passed;
import apidrive.directory.base.connection.DirectorySource.Failover;
import apidrive.directory.base.connection.UnconfirmedReads.EndedReads;
import apidrive.directory.base.connection.UnconfirmedReads.Server;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A full node's way to the directory. It runs a {@link DirectoryCheck} every second, and lends connections only while
 * the directory passes. Otherwise {@link #database} and {@link #identity} throw DIRECTORY_UNAVAILABLE. Thread-safe.
 *
 * <p>A directory that nodes share may fail over. So a node uses a server only for {@link #LEASE} from the start of its
 * last confirmed heartbeat there, and then aborts its connections: a primary that is cut off serves no old rights.
 * A directory that is not shared gets no heartbeats, and fewer checks while the node is idle.
 */
public final class DirectoryConnection implements AutoCloseable {
    /** How long a confirmed heartbeat lets a node use the server, on the monotonic clock. */
    public static final Duration LEASE = Duration.ofSeconds(4);
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryConnection.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration LEASE_POLL = Duration.ofMillis(200);
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);  // for a server that may or may not return
    private static final Duration FAILOVER_WAIT = Duration.ofSeconds(20);  // clients give up after 30 s
    private static final Duration FAILOVER_POLL = Duration.ofMillis(50);
    private static final Duration MAX_HOLD = Duration.ofSeconds(10);  // in case the announced switch does not happen
    private static final Duration LONG_OUTAGE = Duration.ofMinutes(1);  // longer than a failover: waiting is no use
    private static final Duration MIGRATION_RETRY = Duration.ofSeconds(10);

    /** The result of the last check that decided something, and when that check began. */
    private record Verdict(DirectoryState state, Optional<Passed> passed, long nanos) {
    }

    /** A server that is about to stop, and until when requests wait for another. */
    private record Hold(Instant server, long endNanos) {
    }

    private final DirectorySource source;
    private final DirectoryCheck check;
    private final DamageWatch damage;
    private final Activity activity;
    private final ServerConnections connections;
    private final Database database;
    private final ScheduledExecutorService timer =
            Executors.newScheduledThreadPool(2, Threads.named("apidrive-directory"));
    private volatile Verdict verdict = new Verdict(DirectoryState.UNREACHABLE, Optional.empty(), System.nanoTime());
    private volatile boolean hasFailed;  // whether the last check got no answer
    private volatile long passedNanos = System.nanoTime();  // start of the last check that passed
    private volatile Optional<ServingNodes> others = Optional.empty();  // present on a storage node
    private volatile Optional<Hold> hold = Optional.empty();
    private final AtomicReference<Server> server = new AtomicReference<>(new Server(Instant.MIN));
    private DirectoryState logged = DirectoryState.UP;
    private boolean isLoggedAsError;

    /** {@code damage} watches all work on the directory, including the checks. */
    public DirectoryConnection(DirectorySource source, DirectoryCheck check, DamageWatch damage, Activity activity) {
        this.source = source;
        this.check = check;
        this.damage = damage;
        this.activity = activity;
        this.connections = new ServerConnections(source::open);
        this.database = Database.of(this::open).withListener(UnconfirmedReads::recordEnd).withLimit(damage)
                .withLimit(new ConnectionQueue.Limit(source::queue, this::isUp));
    }

    /** Returns after the first check, whatever its result: a node serves chunks without the directory. */
    public void start() {
        checkAndRepeat();
        timer.scheduleWithFixedDelay(this::endExpiredLease, 0, LEASE_POLL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Takes the place of {@link #start} on a storage node: never connects, and refuses each use with STORAGE_NODE. */
    public void startAsStorageNode(ServingNodes fullNodes) {
        others = Optional.of(fullNodes);
        verdict = new Verdict(DirectoryState.STORAGE_NODE, Optional.empty(), System.nanoTime());
    }

    /** The database. While it does not answer, a call waits up to 5 seconds, or 20 if the nodes can fail over. */
    public Database database() {
        return database;
    }

    /**
     * Returns the identity as of the last check. Waits like {@link #database}, but not while a server that is about
     * to stop still answers: that server may be waiting for a transaction of the caller.
     */
    public DirectorySigner identity() {
        Verdict last = verdict;
        return (isCurrent(last) ? last.passed().orElseThrow() : awaitNextVerdict(deadline())).identity();
    }

    /** Waits like {@link #database}, and throws like it. */
    public void awaitUsable() {
        awaitPassed(deadline());
    }

    /**
     * Prepares for the stop of the present server: new transactions wait for the next one. Returns when the running
     * transactions have ended, or {@link DirectorySource#awaitIdle} gives up. Throws
     * {@link apidrive.common.sql.SqlFailure}.
     */
    public void holdRequests() {
        Optional<Passed> passed = verdict.passed();
        Hold begun = new Hold(passed.map(Passed::server).orElse(Instant.MIN), System.nanoTime() + MAX_HOLD.toNanos());
        hold = Optional.of(begun);
        if (!source.awaitIdle()) {
            LOG.warn("a transaction on the directory is still running, and fails if the server stops");
        }
        // The next server could not confirm what the waiting requests have read from this one.
        passed.flatMap(this::synchronousServer).map(Server::endedReads)
                .ifPresent(reads -> reads.confirm(UnconfirmedReads.write(Database.of(source::openForCheck))));
    }

    /** Returns the state as of the last check, at once. */
    public DirectoryState state() {
        Verdict last = verdict;
        boolean isStale = isLeased(last) ? hasExpired(last) : hasFailed;
        return isStale ? DirectoryState.UNREACHABLE : last.state();
    }

    /** Returns the copies as of the last check, at once; empty unless the state is UP. */
    public Optional<DirectoryCopies> copies() {
        return verdict.passed().filter(_ -> state() == DirectoryState.UP).map(Passed::copies);
    }

    public boolean isUp() {
        return state() == DirectoryState.UP;
    }

    /** Throws DIRECTORY_UNAVAILABLE unless the directory is up. Never waits. */
    public void requireUp() {
        DirectoryState state = state();
        if (state != DirectoryState.UP) {
            throw refusal(state);
        }
    }

    /** The time since the directory last passed a check, or since the node started. */
    public Duration sinceLastUp() {
        return Duration.ofNanos(System.nanoTime() - passedNanos);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    /** No statement has run before this returns, so it can wait out a failover. */
    private Connection open() throws SQLException {
        long deadline = deadline();
        while (true) {
            Passed passed = awaitPassed(deadline);
            try {
                Connection connection = isLeased(passed) ? connections.open(passed.server()) : source.open();
                if (!isHeld(passed)) {
                    UnconfirmedReads.recordStart(synchronousServer(passed));
                    return connection;
                }
                connection.close();
            } catch (SQLException e) {
                if (!mayRetry(deadline) || !Threads.sleep(FAILOVER_POLL)) {
                    throw e;
                }
            }
        }
    }

    private boolean mayRetry(long deadline) {
        return source.failover() == Failover.POSSIBLE && System.nanoTime() - deadline < 0;
    }

    private Optional<Server> synchronousServer(Passed passed) {
        return !passed.copies().isSynchronous() ? Optional.empty() : Optional.of(server.updateAndGet(
                last -> last.started().equals(passed.server()) ? last : new Server(passed.server())));
    }

    private long deadline() {
        return System.nanoTime() + (source.failover() == Failover.EXTERNAL ? MAX_WAIT : FAILOVER_WAIT).toNanos();
    }

    private Passed awaitPassed(long deadline) {
        Verdict last = verdict;
        return isUsable(last) ? last.passed().orElseThrow() : awaitNextVerdict(deadline);
    }

    private boolean isUsable(Verdict last) {
        return isCurrent(last) && !isHeld(last.passed().orElseThrow());
    }

    private boolean isCurrent(Verdict last) {
        return last.passed().isPresent() && !hasExpired(last)
                && !(hasFailed && source.failover() == Failover.POSSIBLE);
    }

    private boolean isHeld(Passed passed) {
        return hold.filter(held -> held.server().equals(passed.server()) && held.endNanos() - System.nanoTime() > 0)
                .isPresent();
    }

    private synchronized Passed awaitNextVerdict(long deadline) {
        while (!isUsable(verdict)) {
            DirectoryState state = verdict.passed().isPresent() ? DirectoryState.UNREACHABLE : verdict.state();
            long left = Math.min(deadline, verdict.nanos() + LONG_OUTAGE.toNanos()) - System.nanoTime();
            if (state != DirectoryState.UNREACHABLE || left <= 0) {
                throw refusal(state);
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw refusal(state);
            }
        }
        return verdict.passed().get();
    }

    private void checkAndRepeat() {
        long begin = System.nanoTime();
        Duration pause = maySkipCheck(begin) ? INTERVAL : check(begin);
        if (!timer.isShutdown()) {
            timer.schedule(this::checkAndRepeat, begin + pause.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    private boolean maySkipCheck(long nanos) {
        Verdict last = verdict;
        return activity.isIdle() && last.passed().filter(passed -> !passed.isShared()).isPresent()
                && nanos - last.nanos() < IDLE_INTERVAL.toNanos();
    }

    /** Runs a check; returns the time from its start to the next. */
    private Duration check(long begin) {
        Duration pause = INTERVAL;
        try {
            EndedReads reads = server.get().endedReads();
            Passed passed = damage.run(check::run);
            if (passed.isShared() && passed.copies().isSynchronous()) {
                reads.confirm(passed.server());  // by the heartbeat
            }
            accept(new Verdict(DirectoryState.UP, Optional.of(passed), begin));
            log(DirectoryState.UP, "");
        } catch (DirectoryRefusal refused) {
            accept(new Verdict(refused.state(), Optional.empty(), begin));
            log(refused.state(), refused.getMessage());
            pause = refused.state() == DirectoryState.UNKNOWN_SCHEMA ? MIGRATION_RETRY : INTERVAL;
        } catch (RuntimeException | Error e) {
            pause = recordFailure(begin, e.getMessage());
        }
        return pause;
    }

    /** Records a check that got no answer; returns the time from its start to the next. */
    private Duration recordFailure(long begin, String cause) {
        Failover failover = source.failover();
        if (failover == Failover.NO_MAJORITY) {
            accept(new Verdict(DirectoryState.NO_MAJORITY, Optional.empty(), begin));
            log(DirectoryState.NO_MAJORITY, cause);
            return INTERVAL;
        }
        if (verdict.state() == DirectoryState.NO_MAJORITY) {
            accept(new Verdict(DirectoryState.UNREACHABLE, Optional.empty(), begin));
        }
        hasFailed = true;
        if (failover == Failover.POSSIBLE && sinceLastUp().compareTo(FAILOVER_WAIT) < 0) {
            LOG.debug("waiting for a primary cause={}", cause);
            return FAILOVER_POLL;
        }
        log(DirectoryState.UNREACHABLE, cause);
        return INTERVAL;
    }

    private synchronized void accept(Verdict next) {
        if (!next.passed().map(Passed::server).equals(verdict.passed().map(Passed::server))) {
            connections.abortAll();
        }
        verdict = next;
        passedNanos = next.passed().isPresent() ? next.nanos() : passedNanos;
        hasFailed = false;
        notifyAll();
    }

    private synchronized void endExpiredLease() {
        if (hasExpired(verdict)) {
            connections.abortAll();
        }
    }

    private ProblemException refusal(DirectoryState state) {
        return others.map(ServingNodes::refusal).orElseGet(state::refusal);
    }

    private boolean hasExpired(Verdict last) {
        return isLeased(last) && System.nanoTime() - last.nanos() > LEASE.toNanos();
    }

    private boolean isLeased(Verdict last) {
        return last.passed().isPresent() && isLeased(last.passed().get());
    }

    /** A directory in the node's own database fails with that database, and its pool also serves the chunks. */
    private boolean isLeased(Passed passed) {
        return passed.isShared() && !source.isInNodeDatabase();
    }

    /** A state that a join or a failover passes through is an error only when it lasts. */
    private void log(DirectoryState state, String cause) {
        boolean isError = state != DirectoryState.UP
                && (!state.mayEndByItself() || sinceLastUp().compareTo(LONG_OUTAGE) > 0);
        if (state == logged && isError == isLoggedAsError || timer.isShutdown()) {
            return;
        }
        logged = state;
        isLoggedAsError = isError;
        if (state == DirectoryState.UP) {
            LOG.info("the directory can be used again");
        } else if (!isError) {
            LOG.warn("waiting for the directory state={} cause={}", state.text(), cause);
        } else {
            LOG.error("{} {} state={} cause={}", state.reason(), state.advice(), state.text(), cause);
        }
    }
}
