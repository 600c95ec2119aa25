package apidrive.common.batch;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

import com.google.common.base.Suppliers;

/**
 * Lets concurrent requests with the same key share a transaction, which the thread of one of them runs while the
 * others wait (flat combining: Hendler et al., SPAA 2010). A request waits only while enough transactions of its key
 * are running. Unlike a {@link GroupCommit}, this has no threads of its own, so a key whose transaction is
 * blocked delays no other key. Thread-safe.
 *
 * @param <R> a request, which also receives its result
 */
public final class Combiner<R> {
    private static final class Waiter<R> {
        private final R request;
        private final int size;
        private final Condition changed;
        private boolean isTaken;
        private boolean isDone;

        Waiter(R request, int size, Condition changed) {
            this.request = request;
            this.size = size;
            this.changed = changed;
        }
    }

    private static final class Line<R> {
        private final Deque<Waiter<R>> waiting = new ArrayDeque<>();
        private int running;
    }

    private final int maxSize;
    private final Duration maxWait;
    private final int parallelism;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<Object, Line<R>> lines = new HashMap<>();

    /**
     * Lets as many transactions of one key begin without waiting as there are pairs of processors.
     *
     * @param maxSize the most that the sizes of the requests of one transaction add up to
     * @param maxWait after this time, a request no longer waits for the running transactions, and begins another
     */
    public Combiner(int maxSize, Duration maxWait) {
        this(maxSize, maxWait, Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
    }

    /** {@code parallelism} transactions of one key begin without waiting. */
    public Combiner(int maxSize, Duration maxWait, int parallelism) {
        this.parallelism = parallelism;
        this.maxSize = maxSize;
        this.maxWait = maxWait;
    }

    /**
     * Returns when a transaction with this request has ended, on this thread or another.
     *
     * @param key         compared with {@code equals}
     * @param transaction runs if it is this thread's turn. Its argument returns the requests, this one first, and
     *                    always the same ones. It should ask for them when it has its connection, so that no other
     *                    request waits for that. What it throws reaches only this thread
     */
    public void run(Object key, R request, int size, Consumer<Supplier<List<R>>> transaction) {
        Waiter<R> own = new Waiter<>(request, size, lock.newCondition());
        if (awaitTurn(key, own)) {
            List<Waiter<R>> batch = new ArrayList<>(List.of(own));
            try {
                transaction.accept(Suppliers.memoize(() -> fill(key, batch)));
            } finally {
                finish(key, batch);
            }
        }
    }

    /** Returns false if the transaction of another thread had the request. */
    private boolean awaitTurn(Object key, Waiter<R> own) {
        lock.lock();
        try {
            Line<R> line = lines.computeIfAbsent(key, _ -> new Line<>());
            line.waiting.add(own);
            long leftNanos = maxWait.toNanos();
            while (!own.isTaken && !mayBegin(line, own) && leftNanos > 0) {
                leftNanos = await(own, leftNanos);
            }
            if (own.isTaken) {
                while (!own.isDone) {
                    own.changed.awaitUninterruptibly();  // the other thread may still commit the request
                }
                return false;
            }
            line.waiting.remove(own);
            line.running++;
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** A request begins a transaction only if that serves the first in the line, so that none is passed over. */
    private boolean mayBegin(Line<R> line, Waiter<R> own) {
        Waiter<R> first = line.waiting.element();
        boolean servesFirst = first == own || first.size + own.size <= maxSize;
        return servesFirst && (line.running < parallelism || line.waiting.size() >= maxSize);
    }

    @SuppressWarnings("WaitNotInLoop")  // the caller has the loop
    private long await(Waiter<R> own, long nanos) {
        try {
            return own.changed.awaitNanos(nanos);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    private List<R> fill(Object key, List<Waiter<R>> batch) {
        lock.lock();
        try {
            Deque<Waiter<R>> waiting = lines.get(key).waiting;
            int size = batch.get(0).size;
            while (!waiting.isEmpty() && size + waiting.element().size <= maxSize) {
                Waiter<R> next = waiting.remove();
                next.isTaken = true;
                size += next.size;
                batch.add(next);
            }
            return batch.stream().map(waiter -> waiter.request).toList();
        } finally {
            lock.unlock();
        }
    }

    private void finish(Object key, List<Waiter<R>> batch) {
        lock.lock();
        try {
            for (Waiter<R> waiter : batch) {
                waiter.isDone = true;
                waiter.changed.signal();
            }
            Line<R> line = lines.get(key);
            line.running--;
            if (!line.waiting.isEmpty()) {
                line.waiting.element().changed.signal();
            } else if (line.running == 0) {
                lines.remove(key);
            }
        } finally {
            lock.unlock();
        }
    }
}
