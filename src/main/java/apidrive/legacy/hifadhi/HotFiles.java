package apidrive.legacy.hifadhi;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/** Asks the other instances to cache a file that clients read often, one file at a time. Thread-safe. */
final class HotFiles {
    private static final int READS_PER_MINUTE = 100;
    private static final int MAX_COUNTERS = 10_000;

    private final Shard shard;
    private final Cache<QueryString, AtomicInteger> reads = Caffeine.newBuilder().maximumSize(MAX_COUNTERS)
            .expireAfterWrite(Duration.ofMinutes(1)).executor(Runnable::run).build();
    private Future<?> broadcast = CompletableFuture.completedFuture(null);

    HotFiles(Shard shard) {
        this.shard = shard;
    }

    void countRead(QueryString file) {
        AtomicInteger count = reads.get(file, _ -> new AtomicInteger());
        if (count.incrementAndGet() == READS_PER_MINUTE && !tryBroadcast(file)) {
            count.set(0);
        }
    }

    private synchronized boolean tryBroadcast(QueryString file) {
        boolean isIdle = broadcast.isDone();
        if (isIdle) {
            broadcast = shard.broadcastLater(CacheRoutes.cacheMessage(file, CacheRoutes.SAME_PRIORITY, false));
        }
        return isIdle;
    }
}
