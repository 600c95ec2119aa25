package apidrive.directory.base.connection;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Outage;
import apidrive.common.sql.SqlFailure;

/**
 * What one thread has read from the directory since its last confirmed write. A commit that no standby has is visible
 * if its wait was cancelled or the primary restarted, and a failover can undo it. So an answer such as "already
 * deleted" holds only after a later write on the same server is confirmed: standbys receive commits in order.
 * Reads from a server that has stopped hold only if a heartbeat or a planned switch has confirmed them before. Reads
 * from a directory without synchronous commits are ignored.
 */
public final class UnconfirmedReads implements AutoCloseable {
    /**
     * A commit waits for a standby only if its transaction has an id and wrote to the write-ahead log. This message
     * does both, and needs no table, lock or privilege.
     */
    public static final String WRITE =
            "SELECT pg_postmaster_start_time(), pg_logical_emit_message(true, 'apidrive', ''::text)";
    private static final ThreadLocal<UnconfirmedReads> CURRENT = new ThreadLocal<>();
    private static final ThreadLocal<Others> OTHERS = new ThreadLocal<>();
    private static final long RUNNING = Long.MAX_VALUE;  // the number of a read that has not ended

    /** One run of a database server. Numbers this node's reads from it in the order of their ends. Thread-safe. */
    static final class Server {
        private final Instant started;
        private final AtomicLong lastRead = new AtomicLong();
        private final AtomicLong lastConfirmed = new AtomicLong();

        Server(Instant started) {
            this.started = started;
        }

        Instant started() {
            return started;
        }

        /** Returns the reads of all threads that have ended by now. Call this before the write that confirms them. */
        EndedReads endedReads() {
            return new EndedReads(this, lastRead.get());
        }
    }

    /** The reads from a server up to the number {@code last}. */
    record EndedReads(Server server, long last) {
        /** Call this after a synchronous commit on the server that started at {@code writtenOn}. */
        void confirm(Instant writtenOn) {
            if (writtenOn.equals(server.started)) {
                server.lastConfirmed.accumulateAndGet(last, Math::max);
            }
        }
    }

    /** The threads that wait while this one runs a transaction for them. What it reads and writes is theirs too. */
    public static final class Others implements AutoCloseable {
        private final Set<UnconfirmedReads> waiting = new HashSet<>();
        private Optional<Server> inUse = Optional.empty();

        /** Adds a thread while this one has its connection. */
        public void add(UnconfirmedReads reads) {
            if (reads != CURRENT.get() && waiting.add(reads)) {
                reads.start(inUse);
            }
        }

        @Override
        public void close() {
            OTHERS.remove();
        }
    }

    private final Database directory;
    private final UnconfirmedReads outer = CURRENT.get();  // a request may run a step of a job
    private final Map<Server, Long> lastReads = new HashMap<>();
    private Optional<Server> inUse = Optional.empty();
    private boolean hasWritten;

    private UnconfirmedReads(Database directory) {
        this.directory = directory;
    }

    /** Tracks the reads of this thread, which must also call the other methods, until {@link #close}. */
    public static UnconfirmedReads track(Database directory) {
        UnconfirmedReads reads = new UnconfirmedReads(directory);
        CURRENT.set(reads);
        return reads;
    }

    /**
     * Returns when all reads so far would survive a failover; runs no statement if the last transaction has written.
     * Otherwise throws OUTCOME_UNKNOWN if this thread has committed a write, and else DIRECTORY_UNAVAILABLE or
     * {@link SqlFailure}.
     */
    public void confirm() {
        try {
            if (!lastReads.isEmpty() && !areConfirmedBy(write(directory))) {
                throw DirectoryState.UNREACHABLE.refusal();
            }
        } catch (ProblemException | SqlFailure e) {
            throw !hasWritten ? e
                    : Outage.unknownOutcome("the directory failed, and the request may have taken effect", e);
        }
        lastReads.clear();
    }

    @Override
    public void close() {
        CURRENT.set(outer);
    }

    /** Returns what this thread tracks. */
    public static Optional<UnconfirmedReads> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Begins to work for other threads too, until the result is closed. */
    public static Others forOthers() {
        Others others = new Others();
        OTHERS.set(others);
        return others;
    }

    /** This thread has borrowed a connection; {@code server} is empty if commits are not synchronous. */
    static void recordStart(Optional<Server> server) {
        Optional.ofNullable(OTHERS.get()).ifPresent(others -> others.inUse = server);
        served().forEach(reads -> reads.start(server));
    }

    /** This thread is about to return its connection. */
    static void recordEnd(boolean hasWritten) {
        served().forEach(reads -> reads.end(hasWritten));
    }

    private static Stream<UnconfirmedReads> served() {
        return Stream.concat(current().stream(),
                Optional.ofNullable(OTHERS.get()).stream().flatMap(others -> others.waiting.stream()));
    }

    private void start(Optional<Server> server) {
        inUse = server;
        server.ifPresent(used -> lastReads.put(used, RUNNING));
    }

    private void end(boolean isWrite) {
        inUse.ifPresent(used -> {
            if (isWrite) {
                lastReads.remove(used);
                hasWritten = true;
            } else {
                lastReads.put(used, used.lastRead.incrementAndGet());
            }
        });
    }

    /** Commits {@link #WRITE}; returns the start time of the server that has confirmed it. */
    static Instant write(Database database) {
        return database.first(WRITE, row -> Instants.instant(row, 1)).orElseThrow();
    }

    private boolean areConfirmedBy(Instant writtenOn) {
        return lastReads.keySet().stream().allMatch(server ->
                server.started.equals(writtenOn) || lastReads.get(server) <= server.lastConfirmed.get());
    }
}
