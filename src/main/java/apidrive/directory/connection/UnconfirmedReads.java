package apidrive.directory.connection;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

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
    static Optional<UnconfirmedReads> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** This thread has borrowed a connection; {@code server} is empty if commits are not synchronous. */
    static void recordStart(Optional<Server> server) {
        current().ifPresent(reads -> {
            reads.inUse = server;
            server.ifPresent(used -> reads.lastReads.put(used, RUNNING));
        });
    }

    /** This thread is about to return its connection. */
    static void recordEnd(boolean hasWritten) {
        current().ifPresent(reads -> reads.inUse.ifPresent(used -> {
            if (hasWritten) {
                reads.lastReads.remove(used);
                reads.hasWritten = true;
            } else {
                reads.lastReads.put(used, used.lastRead.incrementAndGet());
            }
        }));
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
