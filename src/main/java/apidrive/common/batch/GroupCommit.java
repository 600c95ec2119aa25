package apidrive.common.batch;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits concurrent writes in shared transactions. Thread-safe.
 *
 * <p>Each of a few writer threads takes the writes that arrived while earlier transactions were committing. A lone
 * write is committed at once. After a batch of several writes, the next transaction waits a few milliseconds for a
 * batch of the same size. (PostgreSQL's {@code commit_delay} has the same purpose, but shares only the flush.) The
 * more transactions are running, the larger a batch must be to start another, because PostgreSQL is fastest with a few
 * large transactions. The queue is bounded, and a write that has waited too long is refused.
 *
 * @param <W> what is written, such as a chunk
 * @param <R> the result of a write
 */
public final class GroupCommit<W, R> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCommit.class);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);
    private static final long LINGER_NANOS = 5_000_000;  // twice what a flush takes
    private static final int MAX_LINGER_FACTOR = 3;  // how much slow transactions can extend the linger time

    /**
     * How writes share transactions.
     *
     * @param maxBatch  maximum number of writes in a transaction
     * @param goodBatch batch size, 2 or more, beyond which a transaction gains little efficiency
     * @param writers   maximum number of concurrent transactions
     */
    public record Limits(int maxBatch, int goodBatch, int writers) {
    }

    private record QueuedWrite<W, R>(W write, long sinceNanos, CompletableFuture<R> result) {
    }

    private final Function<List<W>, List<R>> transaction;
    private final Limits limits;
    private final long maxWaitNanos;
    private final int capacity;
    private final LongSupplier clock;
    private final Queue<QueuedWrite<W, R>> queue;
    private final List<Thread> writers = new ArrayList<>();
    private int inFlight;
    private int expected = 1;
    private long expectedUntil;
    private boolean stopping;

    /**
     * Starts the threads. The queue is full with {@code capacity} writes. Each waits for at most {@code maxWait}.
     *
     * @param name        part of the names of the threads
     * @param transaction commits writes, and returns a result for each, in order; if it throws, all of them fail
     */
    public GroupCommit(String name, Function<List<W>, List<R>> transaction, Limits limits, int capacity,
            Duration maxWait) {
        this(name, transaction, limits, capacity, maxWait, System::nanoTime);
    }

    /** Starts the threads, which read the time in nanoseconds from the monotonic {@code clock}. */
    GroupCommit(String name, Function<List<W>, List<R>> transaction, Limits limits, int capacity, Duration maxWait,
            LongSupplier clock) {
        this.transaction = transaction;
        this.limits = limits;
        this.maxWaitNanos = maxWait.toNanos();
        this.capacity = capacity;
        this.queue = new LinkedBlockingQueue<>(capacity);
        this.clock = clock;
        this.expectedUntil = clock.getAsLong();
        for (int i = 0; i < limits.writers(); i++) {
            writers.add(Threads.start("apidrive-" + name + "-" + i, this::write));
        }
    }

    /**
     * Adds writes, in one transaction if possible. Each future completes after the commit, or fails with a
     * {@link ProblemException} or the failure of the database. It fails with BUSY at once if the queue is full.
     */
    public synchronized List<CompletableFuture<R>> submit(List<W> writes) {
        List<CompletableFuture<R>> results = writes.stream().map(this::add).toList();
        wakeWriter();
        return results;
    }

    /** Returns how many writes are waiting. */
    public synchronized int waiting() {
        return queue.size();
    }

    public int capacity() {
        return capacity;
    }

    /** Commits the waiting writes, for at most 20 seconds, and refuses new ones. */
    @Override
    public void close() {
        synchronized (this) {
            stopping = true;
            notifyAll();
        }
        try {
            long until = System.nanoTime() + STOP_TIMEOUT.toNanos();
            for (Thread writer : writers) {
                writer.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime())));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        for (QueuedWrite<W, R> left = next(); left != null; left = next()) {
            left.result().completeExceptionally(busy("the node is stopping"));
        }
    }

    private CompletableFuture<R> add(W write) {
        QueuedWrite<W, R> waiting = new QueuedWrite<>(write, clock.getAsLong(), new CompletableFuture<>());
        if (stopping || !queue.offer(waiting)) {
            waiting.result().completeExceptionally(
                    busy(stopping ? "the node is stopping" : "too many writes are waiting"));
        }
        return waiting.result();
    }

    /** Wakes a thread, either to begin a transaction or to start the linger time. */
    private void wakeWriter() {
        if (!queue.isEmpty() && (inFlight == 0 || isBatchReady())) {
            notify();
        }
    }

    private synchronized QueuedWrite<W, R> next() {
        return queue.poll();
    }

    private void write() {
        try {
            for (List<QueuedWrite<W, R>> group = awaitBatch(); !group.isEmpty(); group = awaitBatch()) {
                try {
                    group.removeIf(this::failIfTimedOut);
                    commit(group);
                } catch (RuntimeException | Error e) {
                    LOG.debug("writes failed count={}", group.size(), e);
                    group.forEach(waiting -> waiting.result().completeExceptionally(e));
                } finally {
                    finishTransaction();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until a transaction can begin, and returns its writes; empty if the node stops and none are left. */
    private synchronized List<QueuedWrite<W, R>> awaitBatch() throws InterruptedException {
        while (!isBatchReady() && !stopping) {
            boolean isLingering = inFlight == 0 && !queue.isEmpty();
            wait(isLingering ? Math.max(1, TimeUnit.NANOSECONDS.toMillis(expectedUntil - clock.getAsLong())) : 0);
        }
        List<QueuedWrite<W, R>> group = new ArrayList<>(Math.min(queue.size(), limits.maxBatch()));
        while (!queue.isEmpty() && group.size() < limits.maxBatch()) {
            group.add(queue.poll());
        }
        inFlight++;
        return group;
    }

    /**
     * Whether enough writes are waiting: the expected number if no transaction runs, {@link Limits#goodBatch} if one
     * runs, its square if two run, and so on.
     */
    private boolean isBatchReady() {
        if (inFlight > 0) {
            return queue.size() >= (int) Math.min(limits.maxBatch(), Math.pow(limits.goodBatch(), inFlight));
        }
        boolean isLingering = clock.getAsLong() - expectedUntil < 0;
        return queue.size() >= (isLingering ? expected : 1);
    }

    /**
     * Sets the batch size to wait for, based on the batch just committed. Runs before the clients are answered,
     * because they send their next writes immediately.
     */
    private synchronized void expect(int written, long tookNanos) {
        expected = Math.min(Math.min(limits.goodBatch(), limits.maxBatch()), written + queue.size());
        expectedUntil = clock.getAsLong()
                + Math.clamp(tookNanos, LINGER_NANOS, MAX_LINGER_FACTOR * LINGER_NANOS);
    }

    private synchronized void finishTransaction() {
        inFlight--;
        wakeWriter();
    }

    private boolean failIfTimedOut(QueuedWrite<W, R> waiting) {
        boolean late = clock.getAsLong() - waiting.sinceNanos() > maxWaitNanos;
        if (late) {
            waiting.result().completeExceptionally(busy("the write waited too long in the queue"));
        }
        return late;
    }

    private void commit(List<QueuedWrite<W, R>> group) {
        if (group.isEmpty()) {
            return;
        }
        long start = clock.getAsLong();
        List<R> results = transaction.apply(group.stream().map(QueuedWrite::write).toList());
        expect(group.size(), clock.getAsLong() - start);
        for (int i = 0; i < group.size(); i++) {
            group.get(i).result().complete(results.get(i));
        }
    }

    private static ProblemException busy(String why) {
        return BUSY.because(why, RETRY);
    }
}
