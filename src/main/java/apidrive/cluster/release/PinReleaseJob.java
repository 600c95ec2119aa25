package apidrive.cluster.release;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import apidrive.chunk.Releases;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.job.Job;
import apidrive.common.wire.ChunkId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases pins of this node, and deletes the chunks of all released pins. It sends each release to all nodes that
 * answer; the others ask for it later ({@link PinCollectorJob}). Each node finds the chunks of a pin in its own rows.
 * One step is one batch.
 */
public final class PinReleaseJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(PinReleaseJob.class);
    private static final Duration IDLE = Duration.ofMillis(500);  // the longest time until a deletion begins
    private static final Duration PAUSE = Duration.ofMillis(5);  // between batches, so that clients do not wait
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration SEND_RETRY = Duration.ofSeconds(10);
    private static final int MAX_ATTEMPTS = 30;  // so that a failing node cannot hold up later releases forever
    /**
     * How long pending releases are held back at startup. By then this node knows whether it was replaced by a node
     * with a restored directory, which may still need the deleted files.
     */
    private static final Duration STARTUP_GRACE = Duration.ofMinutes(1);
    private static final Duration PURGE_INTERVAL = Duration.ofHours(1);
    private static final int PURGE_BATCH = 1_000;  // rows per transaction
    private static final Duration SLOT_CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final int BATCH = 1_000;  // chunks per transaction
    private static final int PINS_PER_STEP = 64;  // pins per step, with one batch each

    private final ClusterView network;
    private final ReplicaStores peers;
    private final Releases releases;
    private final Consumer<Collection<ChunkId>> onDeleted;
    private final BooleanSupplier isFull;
    private final InstantSource clock;
    private final InstantSource runningTime;
    private final Executor executor;
    private Instant startingUntil;  // null before the first step
    private Instant purgedAt = Instant.MIN;
    private Instant slotsCheckedAt = Instant.MIN;
    private Instant sendAgainAt = Instant.MIN;
    private int failures;  // consecutive failures to send the current batch

    /**
     * {@code onDeleted} gets the ids of deleted chunks. If {@code isFull} is true, little room is left, and pins are
     * released before their restore window ends. {@code executor} runs calls to peers.
     */
    public PinReleaseJob(Releases releases, ClusterView network, ReplicaStores peers,
            Consumer<Collection<ChunkId>> onDeleted, BooleanSupplier isFull, InstantSource clock,
            InstantSource runningTime, Executor executor) {
        this.network = network;
        this.peers = peers;
        this.releases = releases;
        this.onDeleted = onDeleted;
        this.isFull = isFull;
        this.clock = clock;
        this.runningTime = runningTime;
        this.executor = executor;
    }

    /** Records releases by other nodes; a later step deletes the chunks. See {@link ReplicaStore#release}. */
    public void applyReleases(Collection<UUID> pins) {
        releases.add(pins, clock.instant());
    }

    /** Returns which of these pins this node has released. See {@link ReplicaStore#released}. */
    public Set<UUID> released(Collection<UUID> pins) {
        return releases.released(pins.stream().filter(pin -> PinId.isOwnedBy(pin, network.self())).toList(),
                clock.instant(), runningTime.instant());
    }

    @Override
    public String name() {
        return "releases";
    }

    @Override
    public String description() {
        return "Deletes the chunks of deleted files and objects that nothing else needs, and notifies the other "
                + "servers";
    }

    @Override
    public Duration step(Instant now) {
        if (network.isReplaced()) {
            return IDLE;  // the other database may still have the files that this one has deleted
        }
        if (startingUntil == null) {
            releases.postpone(now.plus(STARTUP_GRACE));
            startingUntil = now.plus(STARTUP_GRACE);
        }
        if (!now.isBefore(slotsCheckedAt.plus(SLOT_CHECK_INTERVAL))) {
            slotsCheckedAt = now;
            boolean needsSlots = isFull.getAsBoolean() && !now.isBefore(startingUntil);
            if (needsSlots || network.isDraining()) {
                releases.expedite(now);
            }
        }
        releases.releaseDue(now, ReplicaStore.MAX_IDS);
        send(now);
        boolean hasMore = free(now);
        if (!now.isBefore(purgedAt.plus(PURGE_INTERVAL)) && releases.purge(now, PURGE_BATCH) < PURGE_BATCH) {
            purgedAt = now;
        }
        return hasMore ? PAUSE : IDLE;
    }

    /** Deletes one batch of chunks for each of the next due pins; returns whether there is more to do now. */
    private boolean free(Instant now) {
        List<UUID> due = releases.due(now, PINS_PER_STEP);
        boolean hasMore = due.size() == PINS_PER_STEP;
        for (UUID pin : due) {
            Releases.Freed freed = releases.free(pin, BATCH, now);
            onDeleted.accept(freed.chunks());
            hasMore |= freed.hasMore();
        }
        return hasMore;
    }

    /** Sends releases, and retries if a reachable node fails. Nodes that miss them ask for them later. */
    private void send(Instant now) {
        List<UUID> unsent = now.isBefore(sendAgainAt) ? List.of() : releases.unsent(ReplicaStore.MAX_IDS);
        if (unsent.isEmpty()) {
            return;
        }
        if (sendToAll(unsent) || ++failures == MAX_ATTEMPTS) {
            releases.markSent(unsent);
            failures = 0;
        } else {
            sendAgainAt = now.plus(SEND_RETRY);
        }
    }

    private boolean sendToAll(List<UUID> pins) {
        CompletableFuture<?>[] calls = network.reachable().stream().filter(node -> !node.equals(network.self()))
                .map(node -> CompletableFuture.runAsync(() -> peers.replicaStore(node).release(pins), executor))
                .toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(calls).get(SEND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("a server did not receive releases", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
