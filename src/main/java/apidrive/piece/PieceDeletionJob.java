package apidrive.piece;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;

import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import apidrive.directory.features.store.Store;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes what moves, repairs and deletions have left behind: pieces that no file needs, and the chunks of moved
 * contents. No other job deletes in a store.
 */
final class PieceDeletionJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(PieceDeletionJob.class);
    private static final ParallelJob.Settings SETTINGS = new ParallelJob.Settings("piece-deletion",
            "Deletes pieces that no file needs, and releases the chunks of files that have moved to stores", 8);
    /**
     * Clouds and desktop members check no epoch. Within this time, a node that was off learns from its peers whether
     * the directory was restored elsewhere.
     */
    private static final Duration STARTUP_GRACE = Duration.ofMinutes(1);
    /** An unfinished move that no writer has resumed for this long is given up. */
    private static final Duration MAX_MOVE_PAUSE = Duration.ofDays(7);
    private static final int SETS = 200;  // per transaction
    private static final Duration IDLE = Duration.ofSeconds(2);

    private final PieceTables tables;
    private final StoreConnector connector;
    private final DeletionGuards guards;
    private final ParallelJob<UUID> stores;
    private boolean hasStarted;

    PieceDeletionJob(PieceTables tables, StoreConnector connector, DeletionGuards guards, Executor executor,
            InstantSource clock) {
        this.tables = tables;
        this.connector = connector;
        this.guards = guards;
        this.stores = new ParallelJob<>(SETTINGS, this::storesWithDue,
                id -> now -> deleteOne(id, now), executor, clock);
    }

    @Override
    public String name() {
        return SETTINGS.name();
    }

    @Override
    public String description() {
        return SETTINGS.description();
    }

    @Override
    public Duration step(Instant now) {
        if (guards.isReplaced().getAsBoolean()) {
            return IDLE;
        }
        if (!hasStarted) {
            tables.deletions().postpone(now.plus(STARTUP_GRACE));
            hasStarted = true;
        }
        tables.sets().abandonIdle(now.minus(MAX_MOVE_PAUSE), now);
        boolean hasMore = tables.releases().releaseDue(now, guards.isLowOnSpace().getAsBoolean(), SETS) == SETS;
        hasMore |= tables.deletions().scheduleRetired(now);
        stores.step(now);
        return hasMore ? Duration.ZERO : IDLE;
    }

    private Map<UUID, String> storesWithDue(Instant now) {
        Set<UUID> due = Set.copyOf(tables.deletions().storesWithDue(now));
        return due.isEmpty() ? Map.of() : tables.stores().owners(store -> due.contains(store.id()));
    }

    private Duration deleteOne(UUID id, Instant now) {
        Optional<Store> store = tables.stores().find(id).filter(_ -> !guards.isReplaced().getAsBoolean());
        Optional<UUID> key = store.flatMap(_ -> tables.deletions().start(id, now));
        if (key.isEmpty()) {
            return IDLE;
        }
        guards.confirm().run();
        try {
            connector.open(store.get().address()).delete(key.get());
            tables.deletions().finish(id, key.get());
            return Duration.ZERO;
        } catch (ProblemException e) {
            LOG.debug("a store did not delete a piece, which is tried again later: {}", e.problem().title());
            return IDLE;
        }
    }
}
