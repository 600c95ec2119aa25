package apidrive.chunk;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.common.wire.ChunkId;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.Ticker;
import com.google.common.collect.Comparators;

/**
 * Caches frequently retrieved chunks, with a size limit and a TTL. The hottest chunks also have an
 * {@link OffHeapResponse}, which counts towards the size limit.
 */
final class ChunkCache {
    /** After this time a chunk is read again, because an administrator may have deleted it through another process. */
    static final Duration TTL = Duration.ofMinutes(10);
    private static final int ENTRY_OVERHEAD = 256;  // approximate heap bytes per entry, excluding its data
    // one hit in 16 creates an off-heap copy, so cold chunks seldom get one
    private static final int HITS_PER_COPY = 16;
    private static final int OFF_HEAP_FACTOR = 2;  // an off-heap copy doubles the size of an entry

    private final Cache<ChunkId, StoredChunk> chunks;
    private final OffHeapBudget offHeap;

    /** Caches at most {@code maxBytes}, up to half of them outside of the heap; 0 turns the cache off. */
    ChunkCache(long maxBytes) {
        this(maxBytes, Ticker.systemTicker());
    }

    ChunkCache(long maxBytes, Ticker ticker) {
        this.offHeap = new OffHeapBudget(maxBytes / OFF_HEAP_FACTOR);
        this.chunks = Caffeine.newBuilder()
                .maximumWeight(maxBytes)
                .weigher(ChunkCache::weight)
                .expireAfter(Expiry.creating((ChunkId id, StoredChunk stored) -> TTL))
                .ticker(ticker)
                .executor(Runnable::run)
                .recordStats()
                .build();
    }

    /** Returns the chunk if it is cached, and a lease or a pin keeps it at {@code now}. */
    Optional<StoredChunk> get(ChunkId id, Instant now) {
        return Optional.ofNullable(chunks.getIfPresent(id)).filter(stored -> stored.isAlive(now))
                .map(this::promote);
    }

    void put(StoredChunk stored) {
        chunks.put(stored.chunk().id(), stored);
    }

    /** Raises a cached chunk's lease and copy count to the given values, unless it has expired at {@code now}. */
    void merge(InventoryEntry lease, Instant now) {
        chunks.asMap().computeIfPresent(lease.id(), (id, stored) -> !stored.isAlive(now) ? stored
                : new StoredChunk(stored.chunk(), Math.max(stored.copies(), lease.copies()),
                        Comparators.max(stored.leasedUntil(), lease.leasedUntil()), stored.isPinned()));
    }

    void remove(ChunkId id) {
        chunks.invalidate(id);
    }

    /** Hits and look-ups since the start, for the metrics. */
    com.github.benmanes.caffeine.cache.stats.CacheStats stats() {
        return chunks.stats();
    }

    private static int weight(ChunkId id, StoredChunk stored) {
        return stored.chunk().size() * (stored.offHeap().isPresent() ? OFF_HEAP_FACTOR : 1) + ENTRY_OVERHEAD;
    }

    /** Returns the chunk. Some hits also create its off-heap response, if there is memory for it. */
    private StoredChunk promote(StoredChunk hit) {
        if (hit.offHeap().isPresent() || ThreadLocalRandom.current().nextInt(HITS_PER_COPY) > 0) {
            return hit;
        }
        Optional<OffHeapResponse> answer = OffHeapResponse.of(hit.chunk(), offHeap);
        answer.ifPresent(_ -> chunks.asMap().replace(hit.chunk().id(), hit,
                new StoredChunk(hit.chunk(), hit.copies(), hit.leasedUntil(), hit.isPinned(), answer)));
        return hit;
    }
}
