package apidrive.common.sql;

import java.time.Duration;
import java.util.Optional;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The disk of an external PostgreSQL. The node learns only from a failed write that it is full. */
public final class ExternalDisk implements Disk {
    private static final Logger LOG = LoggerFactory.getLogger(ExternalDisk.class);
    private static final Duration FULL_FOR = Duration.ofMinutes(5);  // long enough for monitoring to notice

    private volatile long fullUntilNanos = System.nanoTime();

    @Override
    public State state() {
        return System.nanoTime() - fullUntilNanos < 0 ? State.FULL : State.UNKNOWN;
    }

    @Override
    public long totalBytes() {
        return Long.MAX_VALUE;
    }

    @Override
    public Optional<Long> room() {
        return Optional.empty();
    }

    @Override
    public boolean mayGrow() {
        return true;
    }

    @Override
    public long roomForRows() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean hasWorkingSpace() {
        return true;
    }

    @Override
    public long vacuum(String table) {
        return 0;  // left to autovacuum: the node's role does not own the table
    }

    @Override
    public void setReusable(long bytes) {
        // uploads need no claim
    }

    @Override
    public boolean tryReuse(long bytes) {
        return false;
    }

    @Override
    public void recordChange(long bytes) {
        // the server's administrator sizes the write-ahead log
    }

    @Override
    public void recordFull() {
        if (state() != State.FULL) {
            LOG.error("The disk of PostgreSQL is full, so uploads are refused. Enlarge it, or free space on it.");
        }
        fullUntilNanos = System.nanoTime() + FULL_FOR.toNanos();
    }
}
