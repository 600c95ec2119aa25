package apidrive.drive.piece;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

import apidrive.directory.store.Store;
import apidrive.directory.store.StoreStates;
import apidrive.job.Job;
import apidrive.problem.ProblemException;
import apidrive.replication.replica.Futures;
import apidrive.store.ByteStore;
import apidrive.store.StoreConnector;
import apidrive.store.StoreKind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records whether each store answers and how full it is, and deletes the rows of stores that are no longer used. */
public final class StoreCheckJob implements Job {
    static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(StoreCheckJob.class);
    private static final Duration CLOUD_INTERVAL = Duration.ofMinutes(5);  // providers count and bill requests
    private static final Duration FAILING_CLOUD_INTERVAL = Duration.ofSeconds(30);
    private static final Duration IDLE = Duration.ofSeconds(2);
    private static final int PARALLEL_CHECKS = 32;

    private final StoreStates states;
    private final StoreConnector connector;
    private final RepairDelays delays;
    private final Executor executor;
    private final Map<UUID, Instant> checkedAt = new HashMap<>();

    public StoreCheckJob(StoreStates states, StoreConnector connector, RepairDelays delays, Executor executor) {
        this.states = states;
        this.connector = connector;
        this.delays = delays;
        this.executor = executor;
    }

    @Override
    public String name() {
        return "store-check";
    }

    @Override
    public String description() {
        return "Checks whether each store of pieces answers, and how full it is";
    }

    @Override
    public Duration step(Instant now) {
        List<Store> all = states.all();
        checkedAt.keySet().retainAll(all.stream().map(Store::id).collect(Collectors.toSet()));
        List<Store> due = all.stream().filter(store -> !nextCheck(store).isAfter(now))
                .sorted(Comparator.comparing(this::nextCheck)).limit(PARALLEL_CHECKS).toList();
        due.forEach(store -> checkedAt.put(store.id(), now));
        due.stream().map(store -> CompletableFuture.runAsync(() -> check(store, now), executor)).toList()
                .forEach(Futures::join);
        for (Store store : all) {
            boolean isLost = delays.isLost(store, now);
            if (store.address().kind() == StoreKind.SERVER ? isLost : store.isDraining()) {
                states.deleteIfEmpty(store.id(), isLost);
            }
        }
        return due.size() == PARALLEL_CHECKS ? Duration.ZERO : IDLE;
    }

    private Instant nextCheck(Store store) {
        Duration cloudInterval = store.failure().isPresent() ? FAILING_CLOUD_INTERVAL : CLOUD_INTERVAL;
        return checkedAt.getOrDefault(store.id(), Instant.MIN)
                .plus(store.address().kind().isCloud() ? cloudInterval : INTERVAL);
    }

    private void check(Store store, Instant now) {
        try {
            ByteStore.Usage usage = connector.open(store.address()).usage();
            if (store.failure().isPresent()) {
                LOG.info("a store answers again store={}", store.id());
            }
            if (store.failure().isPresent() || !usage.equals(store.usage())) {
                states.markHealthy(store.id(), usage);
            }
        } catch (ProblemException e) {
            if (store.failure().isEmpty()) {
                LOG.info("a store is failing store={} kind={}", store.id(), store.address().kind().text());
            }
            states.markFailing(store.id(), e.detail(), now);
        }
    }
}
