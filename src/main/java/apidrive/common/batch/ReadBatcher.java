package apidrive.common.batch;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

import apidrive.common.job.Futures;

/**
 * Runs concurrent reads in shared statements, like {@link GroupCommit} for writes. If a permit is free, a read runs at
 * once on the caller's thread. The others wait; when a permit is released, the first of them reads for itself and for
 * those behind it. Queue length and waiting time are limited. Thread-safe.
 *
 * @param <K> the key, such as the id of a chunk
 * @param <V> the value
 */
public final class ReadBatcher<K, V> {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY = Duration.ofSeconds(1);

    /**
     * A queued read. {@code turn} completes with the results if another thread has read these keys, or with an empty
     * value if this thread has been given a permit and must run the statement itself.
     */
    private record QueuedRead<K, V>(Collection<K> ids, CompletableFuture<Optional<Map<K, V>>> turn) {
    }

    private final Function<Set<K>, Map<K, V>> statement;
    private final int maxKeys;
    private final Queue<QueuedRead<K, V>> queue;
    private int freePermits;

    /**
     * Runs at most {@code readers} statements at a time; the queue is full with {@code capacity} reads.
     * {@code statement} reads at most {@code maxKeys} keys, unless one caller requests more.
     */
    public ReadBatcher(Function<Set<K>, Map<K, V>> statement, int maxKeys, int readers, int capacity) {
        this.statement = statement;
        this.maxKeys = maxKeys;
        this.freePermits = readers;
        this.queue = new LinkedBlockingQueue<>(capacity);
    }

    /**
     * Returns the values of these keys, and perhaps others. Throws BUSY if too many reads wait, or this one has waited
     * for 10 s.
     */
    public Map<K, V> get(Collection<K> ids) {
        QueuedRead<K, V> request = new QueuedRead<>(ids, new CompletableFuture<>());
        if (acquireOrEnqueue(request)) {
            return read(request);
        }
        return await(request).orElseGet(() -> read(request));
    }

    /** Returns how many reads are waiting. */
    public synchronized int waiting() {
        return queue.size();
    }

    private synchronized boolean acquireOrEnqueue(QueuedRead<K, V> request) {
        if (freePermits > 0) {
            freePermits--;
            return true;
        }
        if (!queue.offer(request)) {
            throw busy(null);
        }
        return false;
    }

    private Optional<Map<K, V>> await(QueuedRead<K, V> request) {
        try {
            return request.turn().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw Futures.cause(e);
        } catch (TimeoutException | InterruptedException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            if (!dequeue(request)) {  // it was just given a permit, or another thread is reading its keys
                return request.turn().join();
            }
            throw busy(e);
        }
    }

    private synchronized boolean dequeue(QueuedRead<K, V> request) {
        return queue.remove(request);
    }

    private Map<K, V> read(QueuedRead<K, V> request) {
        List<QueuedRead<K, V>> group = new ArrayList<>(List.of(request));
        try {
            Map<K, V> results = statement.apply(gather(group));
            group.forEach(queued -> queued.turn().complete(Optional.of(results)));
            return results;
        } catch (RuntimeException | Error e) {
            group.forEach(queued -> queued.turn().completeExceptionally(e));
            throw e;
        } finally {
            releasePermit();
        }
    }

    /** Adds waiting reads to the group, in their order, as long as there is room for their keys. Returns all keys. */
    private synchronized Set<K> gather(List<QueuedRead<K, V>> group) {
        Set<K> ids = new LinkedHashSet<>(group.get(0).ids());
        while (!queue.isEmpty() && ids.size() + queue.element().ids().size() <= maxKeys) {
            QueuedRead<K, V> next = queue.poll();
            ids.addAll(next.ids());
            group.add(next);
        }
        return ids;
    }

    private synchronized void releasePermit() {
        QueuedRead<K, V> next = queue.poll();
        if (next == null) {
            freePermits++;
        } else {
            next.turn().complete(Optional.empty());
        }
    }

    private static RuntimeException busy(Exception cause) {
        return BUSY.because("too many reads are waiting for the database", RETRY, cause);
    }
}
