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
    public static final String WRITE =
            "SELECT pg_postmaster_start_time(), pg_logical_emit_message(true, 'apidrive', ''::text)";
    private static final ThreadLocal<UnconfirmedReads> CURRENT = new ThreadLocal<>();

    /** A time in which this node reads from one server. It ends early when one write confirms all its reads. */
    static final class Period {
        private final Instant server;
        private volatile boolean isConfirmed;

        /** {@code server} is when that server started. */
        Period(Instant server) {
            this.server = server;
        }

        Instant server() {
            return server;
        }

        /** Confirms the reads of all threads, which must have ended. Throws SqlFailure. */
        void confirm(Database database) {
            isConfirmed = isWrittenOn(database, server);
        }
    }

    private final Database directory;
    private final UnconfirmedReads outer = CURRENT.get();  // a request may run a step of a job
    private Optional<Period> oldest = Optional.empty();  // of an unconfirmed read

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
        if (unconfirmed().isPresent() && !isWrittenOn(directory, oldest.orElseThrow().server)
                && unconfirmed().isPresent()) {  // a planned switch may have confirmed them meanwhile
            throw DirectoryState.UNREACHABLE.refusal();
        }
        oldest = Optional.empty();
    }

    @Override
    public void close() {
        CURRENT.set(outer);
    }

    /** Returns what this thread tracks. */
    static Optional<UnconfirmedReads> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** This thread begins to use the server. */
    static void recordRead(Period period) {
        UnconfirmedReads reads = CURRENT.get();
        if (reads != null && reads.unconfirmed().isEmpty()) {
            reads.oldest = Optional.of(period);
        }
    }

    /** This thread has committed a write. */
    static void recordWrite() {
        UnconfirmedReads reads = CURRENT.get();
        if (reads != null) {
            reads.oldest = Optional.empty();
        }
    }

    private Optional<Period> unconfirmed() {
        return oldest.filter(period -> !period.isConfirmed);
    }

    private static boolean isWrittenOn(Database database, Instant server) {
        return database.first(WRITE, row -> Instants.instant(row, 1)).orElseThrow().equals(server);
    }
}
