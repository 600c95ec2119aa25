package apidrive.directory.connection;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;

/**
 * What one thread has read from the directory since its last confirmed write. A commit that no standby has is visible
 * if its wait was cancelled or the primary restarted, and a failover can undo it. So an answer such as "already
 * deleted" holds only after a later write on the same server is confirmed: standbys receive commits in order.
 * Reads from a directory without synchronous commits are ignored.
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
        private volatile long lastConfirmed;

        Server(Instant started) {
            this.started = started;
        }

        Instant started() {
            return started;
        }

        /** Confirms, with one write, the reads of all threads that have ended by now. Throws SqlFailure. */
        void confirmEndedReads(Database database) {
            long last = lastRead.get();
            if (write(database).equals(started)) {
                lastConfirmed = last;
            }
        }
    }

    private final Database directory;
    private final UnconfirmedReads outer = CURRENT.get();  // a request may run a step of a job
    private final Map<Server, Long> lastReads = new HashMap<>();
    private Optional<Server> inUse = Optional.empty();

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
     * Throws DIRECTORY_UNAVAILABLE or {@link apidrive.common.sql.SqlFailure} otherwise.
     */
    public void confirm() {
        if (unconfirmed().findAny().isPresent()) {
            Instant written = write(directory);  // may wait for a planned switch, which confirms the reads
            if (unconfirmed().anyMatch(server -> !server.started.equals(written))) {
                throw DirectoryState.UNREACHABLE.refusal();
            }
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
        current().ifPresent(reads -> {
            if (hasWritten) {
                reads.lastReads.clear();
            } else {
                reads.inUse.ifPresent(used -> reads.lastReads.put(used, used.lastRead.incrementAndGet()));
            }
        });
    }

    private Stream<Server> unconfirmed() {
        return lastReads.keySet().stream().filter(server -> lastReads.get(server) > server.lastConfirmed);
    }

    /** Returns when the server started that has confirmed the write. */
    private static Instant write(Database database) {
        return database.first(WRITE, row -> Instants.instant(row, 1)).orElseThrow();
    }
}
