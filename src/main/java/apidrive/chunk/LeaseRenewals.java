package apidrive.chunk;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import apidrive.common.job.Job;
import apidrive.common.wire.ChunkId;

/**
 * Writes lease renewals in batches in the background, so that retrievals do not wait for them. A crash loses the last
 * second of renewals; the next retrieval of the chunk renews its lease again.
 */
final class LeaseRenewals implements Job {
    static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int BATCH = 1_000;  // small rows per transaction
    private static final int MAX_PENDING = 65_536;  // ids held: about 6 MiB of heap

    private final ChunkStore store;
    private final Lease lease;
    private final InstantSource clock;
    private final Map<ChunkId, Boolean> pending = new ConcurrentHashMap<>();
    private final Set<ChunkId> late = ConcurrentHashMap.newKeySet();

    LeaseRenewals(ChunkStore store, Lease lease, InstantSource clock) {
        this.store = store;
        this.lease = lease;
        this.clock = clock;
    }

    /**
     * Queues the renewal of a lease; if {@code isLate}, it must also be sent to other nodes. Returns false if
     * too many renewals wait, for example while the database does not answer; the next retrieval then tries again.
     */
    boolean add(ChunkId id, boolean isLate) {
        if (pending.size() >= MAX_PENDING && !pending.containsKey(id)) {
            return false;
        }
        pending.merge(id, isLate, Boolean::logicalOr);
        return true;
    }

    /** Queues renewals that must be sent to other nodes. If the queue is full, a later sync sends them. */
    void addLate(Collection<ChunkId> ids) {
        if (late.size() < MAX_PENDING) {
            late.addAll(ids);
        }
    }

    /** Removes and returns at most {@code max} chunks whose renewal must be sent to other nodes. */
    List<ChunkId> pollLate(int max) {
        List<ChunkId> batch = late.stream().limit(max).toList();
        batch.forEach(late::remove);
        return batch;
    }

    /** Forgets a chunk that was deleted. */
    void remove(ChunkId id) {
        pending.remove(id);
        late.remove(id);
    }

    /** Returns how many leases are waiting to be written. */
    int waiting() {
        return pending.size();
    }

    @Override
    public String name() {
        return "renewal";
    }

    @Override
    public String description() {
        return "Writes the leases that retrievals renewed";
    }

    @Override
    public Duration step(Instant now) {
        List<ChunkId> batch = pending.keySet().stream().limit(BATCH).toList();
        if (!batch.isEmpty()) {
            store.renew(batch, lease.from(now), true);
            addLate(batch.stream().filter(id -> Boolean.TRUE.equals(pending.remove(id))).toList());
        }
        return pending.size() >= BATCH ? Duration.ZERO : INTERVAL;
    }

    /** Writes all waiting leases, before the node stops. */
    void flush() {
        while (!pending.isEmpty()) {
            step(clock.instant());
        }
    }
}
