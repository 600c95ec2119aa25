package apidrive.chunk;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import apidrive.common.batch.Combiner;
import apidrive.common.job.Futures;
import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;

/** Reads the chunks of concurrent retrievals with shared statements, on the threads of the callers. Thread-safe. */
final class SharedReads {
    private static final Duration RETRY = Duration.ofSeconds(1);

    private record Read(Collection<ChunkId> ids, CompletableFuture<Map<ChunkId, GetResult>> result) {
    }

    private final Function<Set<ChunkId>, Map<ChunkId, GetResult>> statement;
    private final int capacity;
    private final Duration maxWait;
    private final Semaphore connections;
    private final Combiner<Read> combiner;
    private final AtomicInteger waiting = new AtomicInteger();

    /**
     * Runs at most {@code readers} statements at a time, for which at most {@code capacity} reads wait. A read waits
     * up to {@code maxWait} to join a statement, and as long again for that to begin.
     */
    SharedReads(Function<Set<ChunkId>, Map<ChunkId, GetResult>> statement, int readers, int capacity,
            Duration maxWait) {
        this.statement = statement;
        this.capacity = capacity;
        this.maxWait = maxWait;
        this.connections = new Semaphore(readers, true);
        this.combiner = new Combiner<>(ChunkStore.MAX_GET, maxWait, readers);
    }

    /** Returns these chunks, and perhaps others. Throws BUSY if too many reads wait, or this one waits too long. */
    Map<ChunkId, GetResult> get(Collection<ChunkId> ids) {
        if (waiting.incrementAndGet() > capacity) {
            waiting.decrementAndGet();
            throw busy();
        }
        Read own = new Read(ids, new CompletableFuture<>());
        combiner.run(this, own, ids.size(), batch -> read(batch.get()));
        return Futures.join(own.result());
    }

    /** Returns how many reads are waiting. */
    int waiting() {
        return waiting.get();
    }

    /** The batch is closed before it waits for a connection, so that a burst of reads queues as full batches. */
    private void read(List<Read> reads) {
        boolean hasConnection = Threads.acquire(connections, maxWait);
        waiting.addAndGet(-reads.size());
        if (!hasConnection) {
            reads.forEach(read -> read.result().completeExceptionally(busy()));
            return;
        }
        try {
            Set<ChunkId> ids = new LinkedHashSet<>();
            reads.forEach(read -> ids.addAll(read.ids()));
            Map<ChunkId, GetResult> results = statement.apply(ids);
            reads.forEach(read -> read.result().complete(results));
        } catch (RuntimeException | Error e) {
            reads.forEach(read -> read.result().completeExceptionally(e));
        } finally {
            connections.release();
        }
    }

    private static ProblemException busy() {
        return BUSY.because("too many reads are waiting for the database", RETRY);
    }
}
