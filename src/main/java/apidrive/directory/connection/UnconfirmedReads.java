package apidrive.directory.connection;

import java.time.Instant;
import java.util.Optional;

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
    private static final String WRITE =
            "SELECT pg_postmaster_start_time(), pg_logical_emit_message(true, 'apidrive', ''::text)";
    private static final ThreadLocal<UnconfirmedReads> CURRENT = new ThreadLocal<>();

    private final Database directory;
    private final UnconfirmedReads outer = CURRENT.get();  // a request may run a step of a job
    private Optional<Instant> server = Optional.empty();  // of the oldest unconfirmed read
    private boolean isConfirming;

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
        isConfirming = true;
        try {
            if (server.isPresent() && !server.equals(directory.first(WRITE, row -> Instants.instant(row, 1)))) {
                throw DirectoryState.UNREACHABLE.refusal();
            }
        } finally {
            isConfirming = false;
        }
        server = Optional.empty();
    }

    @Override
    public void close() {
        CURRENT.set(outer);
    }

    /** Returns what this thread tracks. */
    static Optional<UnconfirmedReads> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Whether this thread is in {@link #confirm}, which only the server of its reads can do. */
    static boolean isConfirming() {
        return current().filter(reads -> reads.isConfirming).isPresent();
    }

    /** This thread begins to use the server that started at {@code server}. */
    static void recordRead(Instant server) {
        UnconfirmedReads reads = CURRENT.get();
        if (reads != null && reads.server.isEmpty()) {
            reads.server = Optional.of(server);
        }
    }

    /** This thread has committed a write. */
    static void recordWrite() {
        UnconfirmedReads reads = CURRENT.get();
        if (reads != null) {
            reads.server = Optional.empty();
        }
    }
}
