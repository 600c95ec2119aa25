package apidrive.chunk;

import static apidrive.common.problem.Problem.CHUNK_BLOCKED;
import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import apidrive.common.batch.Bulkhead;
import apidrive.common.batch.GroupCommit;
import apidrive.common.wire.ChunkId;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

/** Stores, retrieves and renews chunks for clients, and stores and returns copies for peers. Thread-safe. */
public final class ChunkService implements LocalChunks, AutoCloseable {
    private static final int GOOD_BATCH = 8;  // chunks in a transaction
    private static final Duration MAX_READ_WAIT = Duration.ofSeconds(5);  // only a database that hangs takes so long

    /**
     * The service's limits. {@code queue} and {@code maxWait} apply to writes; {@code others} limits concurrent
     * database calls other than batched reads and writes.
     */
    public record Limits(int writers, int queue, Duration maxWait, int readers, int others, int readQueue,
            long cacheBytes) {
    }

    private final ChunkStore store;
    private final Inventory inventory;
    private final BlockList blocks;
    private final InstantSource clock;
    private final Lease lease;
    private final Limits limits;
    private final GroupCommit<Put, PutResult> commits;
    private final SharedReads reads;
    private final Bulkhead bulkhead;
    private final ChunkCache cache;
    private final LeaseRenewals renewals;
    private final Timer storeTimer;
    private final Timer retrieveTimer;
    private final Counter damaged;

    /**
     * Starts the writers. The caller runs {@link #renewals()} as a job, and closes the service before the database.
     */
    public ChunkService(ChunkStore store, Inventory inventory, BlockList blocks, InstantSource clock, Lease lease,
            Limits limits, MeterRegistry metrics) {
        this.store = store;
        this.inventory = inventory;
        this.blocks = blocks;
        this.clock = clock;
        this.lease = lease;
        this.limits = limits;
        this.commits = new GroupCommit<>("store", puts -> store.put(puts, lease.from(clock.instant())),
                new GroupCommit.Limits(ChunkStore.MAX_PUT, GOOD_BATCH, limits.writers()), limits.queue(),
                limits.maxWait());
        this.reads = new SharedReads(ids -> store.get(ids, clock.instant()), limits.readers(), limits.readQueue(),
                MAX_READ_WAIT);
        this.bulkhead = new Bulkhead(limits.others(), "too many retrievals are waiting for the database");
        this.cache = new ChunkCache(limits.cacheBytes());
        this.renewals = new LeaseRenewals(store, lease, clock);
        this.storeTimer = timer("apidrive.store", "Time from receiving a whole chunk to its durable commit", metrics);
        this.retrieveTimer = timer("apidrive.retrieve", "Time to read and verify a requested chunk", metrics);
        this.damaged = Counter.builder("apidrive.chunks.damaged")
                .description("Retrievals whose bytes did not match their digest").register(metrics);
        registerMetrics(metrics);
    }

    @Override
    public List<CompletableFuture<PutResult>> store(List<Put> puts) {
        Timer.Sample sample = Timer.start();
        Set<ChunkId> blocked = puts.stream().map(put -> put.chunk().id()).filter(blocks::isBlocked)
                .collect(Collectors.toSet());
        Iterator<CompletableFuture<PutResult>> committed =
                commits.submit(puts.stream().filter(put -> !blocked.contains(put.chunk().id())).toList()).iterator();
        return puts.stream().map(put -> blocked.contains(put.chunk().id())
                ? CompletableFuture.completedFuture(PutResult.refused(CHUNK_BLOCKED))
                : committed.next().thenApply(result -> recordResult(put, result, sample))).toList();
    }

    /** Returns the number of chunks that were stored or read for clients since the start. */
    public long served() {
        return storeTimer.count() + retrieveTimer.count();
    }

    private PutResult recordResult(Put put, PutResult result, Timer.Sample sample) {
        if (result.refusal().isEmpty()) {
            if (put.isFresh()) {
                sample.stop(storeTimer);
            }
            cache.merge(new InventoryEntry(put.chunk().id(), put.copies(), result.leasedUntil()), clock.instant());
        }
        return result;
    }

    /**
     * Returns a chunk to a client after verifying its bytes, and renews its lease; empty if it is unknown or its lease
     * has ended. Throws CHUNK_DAMAGED or BUSY.
     */
    public Optional<StoredChunk> find(ChunkId id) {
        return Optional.ofNullable(read(List.of(id)).get(id)).map(result -> result.orThrow(id));
    }

    /** Reads at most {@link ChunkStore#MAX_GET} chunks like {@link #find}, with a result for each. Throws BUSY. */
    public Map<ChunkId, GetResult> retrieve(Collection<ChunkId> ids) {
        Map<ChunkId, GetResult> results = read(ids);
        ids.forEach(id -> results.putIfAbsent(id, GetResult.refused(CHUNK_NOT_FOUND)));
        return results;
    }

    /** Adds nothing to the cache, which is for chunks that clients request. */
    @Override
    public Map<ChunkId, GetResult> copies(Collection<ChunkId> ids) {
        Map<ChunkId, GetResult> results = cached(ids, clock.instant());
        List<ChunkId> missing = missing(ids, results);
        if (!missing.isEmpty()) {
            Map<ChunkId, GetResult> read = reads.get(missing);
            missing.stream().filter(read::containsKey).forEach(id -> results.put(id, recordResult(read.get(id))));
        }
        return results;
    }

    /**
     * Describes a chunk; empty if it is unknown or its lease has ended. Does not renew the lease. Throws
     * CHUNK_BLOCKED, CHUNK_DAMAGED, BUSY.
     */
    public Optional<ChunkInfo> info(ChunkId id) {
        if (blocks.isBlocked(id)) {
            throw ChunkProblems.of(CHUNK_BLOCKED, id);
        }
        return bulkhead.run(() -> store.info(id, clock.instant()));
    }

    /**
     * Starts or extends leases, commits them immediately, and returns their expiry times. Omits chunks that this node
     * does not have.
     */
    public Map<ChunkId, Instant> renew(List<ChunkId> ids) {
        return bulkhead.run(() -> store.renew(ids, lease.from(clock.instant()), false));
    }

    @Override
    public void addLateRenewals(Collection<ChunkId> ids) {
        renewals.addLate(ids);
    }

    @Override
    public List<ChunkId> pollLateRenewals(int max) {
        return renewals.pollLate(max);
    }

    /**
     * Raises leases and copy counts to the values reported by peers, like {@link Inventory#merge}. Leases are capped
     * at one lifetime from now.
     */
    @Override
    public void merge(Collection<InventoryEntry> leases) {
        Instant now = clock.instant();
        Instant latest = lease.from(now).until();
        List<InventoryEntry> capped = leases.stream().map(entry -> entry.leasedUntil().isAfter(latest)
                ? new InventoryEntry(entry.id(), entry.copies(), latest) : entry).toList();
        bulkhead.run(() -> {
            inventory.merge(capped, now);
            return null;
        });
        capped.forEach(entry -> cache.merge(entry, now));
    }

    @Override
    public int release(Collection<InventoryEntry> copies) {
        int released = bulkhead.run(() -> inventory.release(copies));
        evict(copies.stream().map(InventoryEntry::id).toList());
        return released;
    }

    /** Adds pins to chunks, like {@link Inventory#pin}. */
    public Set<ChunkId> pin(Map<ChunkId, Set<UUID>> pins) {
        return bulkhead.run(() -> inventory.pin(pins));
    }

    /** Drops the cache entries and pending renewals of deleted chunks. */
    public void evict(Collection<ChunkId> deleted) {
        deleted.forEach(id -> {
            cache.remove(id);
            renewals.remove(id);
        });
    }

    public Slots slots() {
        return store.slots();
    }

    public Duration lifetime() {
        return lease.lifetime();
    }

    @Override
    public Instant now() {
        return clock.instant();
    }

    @Override
    public BlockList blocks() {
        return blocks;
    }

    @Override
    public Inventory inventory() {
        return inventory;
    }

    /** Returns how many writes and reads are waiting for the database. */
    public int waiting() {
        return commits.waiting() + readsWaiting();
    }

    /** How full the fuller of the two queues is, 0 to 1. */
    public double pressure() {
        return Math.min(1, Math.max((double) commits.waiting() / commits.capacity(),
                (double) readsWaiting() / limits.readQueue()));
    }

    /** The job that writes renewed leases. */
    public apidrive.common.job.Job renewals() {
        return renewals;
    }

    /** Commits the queued chunks and lease renewals. */
    @Override
    public void close() {
        commits.close();
        renewals.flush();
    }

    /** Reads chunks from the cache or the store, and renews their leases. Unknown chunks are left out. */
    private Map<ChunkId, GetResult> read(Collection<ChunkId> ids) {
        Timer.Sample sample = Timer.start();
        Instant now = clock.instant();
        Map<ChunkId, GetResult> results = cached(ids, now);
        List<ChunkId> missing = missing(ids, results);
        if (!missing.isEmpty()) {
            Map<ChunkId, GetResult> read = reads.get(missing);
            missing.stream().filter(read::containsKey).forEach(id -> results.put(id, cacheResult(read.get(id))));
        }
        Lease.Term term = lease.from(now);
        results.replaceAll((id, result) -> result.refusal().isPresent() ? result : renewIfDue(result, term));
        results.values().stream().filter(result -> result.refusal().isEmpty())
                .forEach(_ -> sample.stop(retrieveTimer));
        return results;
    }

    /** Refuses blocked chunks and returns those that are in the cache. */
    private Map<ChunkId, GetResult> cached(Collection<ChunkId> ids, Instant now) {
        Map<ChunkId, GetResult> results = new HashMap<>();
        ids.forEach(id -> {
            if (blocks.isBlocked(id)) {
                results.put(id, GetResult.refused(CHUNK_BLOCKED));
            } else {
                cache.get(id, now).ifPresent(hit -> results.put(id, GetResult.found(hit)));
            }
        });
        return results;
    }

    private static List<ChunkId> missing(Collection<ChunkId> ids, Map<ChunkId, GetResult> results) {
        return ids.stream().filter(id -> !results.containsKey(id)).distinct().toList();
    }

    private int readsWaiting() {
        return reads.waiting() + bulkhead.waiting();
    }

    private GetResult cacheResult(GetResult read) {
        if (recordResult(read).refusal().isEmpty()) {
            cache.put(read.stored());
        }
        return read;
    }

    private GetResult recordResult(GetResult read) {
        if (read.refusal().isPresent()) {
            damaged.increment();
        }
        return read;
    }

    /** Queues a renewal if the chunk has an unexpired lease that is due for one. */
    private GetResult renewIfDue(GetResult found, Lease.Term term) {
        StoredChunk stored = found.stored();
        Instant until = stored.leasedUntil();
        boolean isDue = until.isBefore(term.renewBelow()) && until.isAfter(term.now());
        if (!isDue || !renewals.add(stored.chunk().id(), lease.isLate(Duration.between(term.now(), until)))) {
            return found;
        }
        StoredChunk renewed = stored.leasedUntil(term.until());
        cache.put(renewed);
        return GetResult.found(renewed);
    }

    private static Timer timer(String name, String description, MeterRegistry metrics) {
        return Timer.builder(name).description(description).publishPercentiles(0.5, 0.95, 0.99).register(metrics);
    }

    private void registerMetrics(MeterRegistry metrics) {
        Gauge.builder("apidrive.store.queue", commits, GroupCommit::waiting)
                .description("Chunks waiting to be stored").register(metrics);
        Gauge.builder("apidrive.retrieve.queue", this, ChunkService::readsWaiting)
                .description("Retrievals waiting for the database").register(metrics);
        Gauge.builder("apidrive.renewal.queue", renewals, LeaseRenewals::waiting)
                .description("Renewed leases waiting to be written").register(metrics);
        FunctionCounter.builder("apidrive.cache.hits", cache, chunkCache -> chunkCache.stats().hitCount())
                .description("Retrievals answered from the cache").register(metrics);
        FunctionCounter.builder("apidrive.cache.misses", cache, chunkCache -> chunkCache.stats().missCount())
                .description("Retrievals that the cache could not answer").register(metrics);
    }
}
