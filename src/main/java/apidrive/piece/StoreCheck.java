package apidrive.piece;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

import apidrive.common.problem.ProblemException;
import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.StoreKind;
import apidrive.directory.features.store.StoreStates;
import apidrive.directory.features.store.StoreUsage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records whether one store answers and how full it is. Deletes its row when it is no longer used. */
final class StoreCheck implements ParallelJob.Task {
    private static final Logger LOG = LoggerFactory.getLogger(StoreCheck.class);
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final Duration CLOUD_INTERVAL = Duration.ofMinutes(5);  // providers count and bill requests
    private static final Duration FAILING_CLOUD_INTERVAL = Duration.ofSeconds(30);
    private static final Duration OBJECT_STORE_INTERVAL = Duration.ofSeconds(10);  // requests wait until it fails

    private final UUID id;
    private final StoreStates states;
    private final StoreConnector connector;
    private final RepairDelays delays;
    private Instant checkedAt = Instant.MIN;

    StoreCheck(UUID id, StoreStates states, StoreConnector connector, RepairDelays delays) {
        this.id = id;
        this.states = states;
        this.connector = connector;
        this.delays = delays;
    }

    @Override
    public Duration step(Instant now) {
        states.find(id).filter(store -> isDue(store, now)).ifPresent(store -> check(store, now));
        states.find(id).ifPresent(store -> {
            boolean isLost = delays.isLost(store, now);
            if (store.address().kind() == StoreKind.SERVER ? isLost : store.isDraining()) {
                states.deleteIfEmpty(id, isLost);
            }
        });
        return INTERVAL;
    }

    private boolean isDue(Store store, Instant now) {
        StoreKind kind = store.address().kind();
        Duration interval = Duration.ZERO;
        if (kind.isCloud()) {
            interval = store.failure().isPresent() ? FAILING_CLOUD_INTERVAL : CLOUD_INTERVAL;
        } else if (kind == StoreKind.OBJECT_STORE && store.failure().isEmpty()) {
            interval = OBJECT_STORE_INTERVAL;
        }
        return interval.isZero() || !checkedAt.plus(interval).isAfter(now);
    }

    private void check(Store store, Instant now) {
        checkedAt = now;
        try {
            StoreUsage usage = connector.open(store.address()).usage();
            if (store.failure().isPresent()) {
                LOG.info("a store answers again store={}", id);
            }
            if (store.failure().isPresent() || !usage.isCloseTo(store.usage())) {
                states.markHealthy(id, usage);
            }
        } catch (ProblemException e) {
            if (store.failure().isEmpty()) {
                LOG.info("a store is failing store={} kind={}", id, store.address().kind().text());
            }
            states.markFailing(id, e.detail(), now);
        }
    }
}
