package apidrive.drive.piece;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

import apidrive.directory.store.Store;
import apidrive.job.Job;
import apidrive.problem.ProblemException;
import apidrive.replication.replica.Futures;
import apidrive.store.ByteStore;
import apidrive.store.StoreConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes what moves, repairs and deletions have left behind: pieces that no file needs, and the chunks of moved
 * contents. This is the only class that deletes in a store.
 */
public final class PieceDeletionJob implements Job {
    /** By then a node that was off knows whether a restored directory has replaced it. */
    static final Duration STARTUP_GRACE = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(PieceDeletionJob.class);
    /** An unfinished move that no writer has resumed for this long is given up. */
    private static final Duration MAX_MOVE_PAUSE = Duration.ofDays(7);
    private static final int KEYS = 16;  // per store and step
    private static final int STORES = 8;  // per step
    private static final int PINS = 1_000;  // per step
    private static final Duration IDLE = Duration.ofSeconds(2);

    private final PieceTables tables;
    private final StoreConnector connector;
    private final BooleanSupplier isReplaced;
    private final Executor executor;
    private boolean hasStarted;

    /** {@code isReplaced} tests whether another directory has taken over; that one may still need the pieces. */
    public PieceDeletionJob(PieceTables tables, StoreConnector connector, BooleanSupplier isReplaced,
            Executor executor) {
        this.tables = tables;
        this.connector = connector;
        this.isReplaced = isReplaced;
        this.executor = executor;
    }

    @Override
    public String name() {
        return "piece-deletion";
    }

    @Override
    public String description() {
        return "Deletes pieces that no file needs, and releases the chunks of files that have moved to stores";
    }

    @Override
    public Duration step(Instant now) {
        if (isReplaced.getAsBoolean()) {
            return IDLE;
        }
        if (!hasStarted) {
            tables.deletions().postpone(now.plus(STARTUP_GRACE));
            hasStarted = true;
        }
        tables.sets().abandonIdle(now.minus(MAX_MOVE_PAUSE), now);
        boolean hasMore = tables.sets().releaseChunks(now, PINS) == PINS;
        hasMore |= tables.deletions().scheduleRetired(now);
        List<CompletableFuture<Void>> deletions = tables.deletions().storesWithDue(now, STORES).stream()
                .map(store -> CompletableFuture.runAsync(() -> delete(store, now), executor)).toList();
        deletions.forEach(Futures::join);
        return hasMore || !deletions.isEmpty() ? Duration.ZERO : IDLE;
    }

    private void delete(Store store, Instant now) {
        ByteStore bytes = connector.open(store.address());
        try {
            for (UUID key : tables.deletions().start(store.id(), KEYS, now)) {
                bytes.delete(key);
                tables.deletions().finish(store.id(), key);
            }
        } catch (ProblemException e) {
            LOG.debug("a store did not delete a piece, which is tried again later: {}", e.problem().title());
        }
    }
}
