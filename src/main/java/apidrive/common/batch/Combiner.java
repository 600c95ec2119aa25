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
 * Lets concurrent writes with the same key share a transaction, which the thread of one of them runs while the others
 * wait (flat combining: Hendler et al., SPAA 2010). A lone write runs at once. Unlike a {@link GroupCommit}, this has
 * no threads of its own, so a key whose transaction is blocked delays no other key. Thread-safe.
 *
 * @param <W> a write, which also receives its result
 */
public final class Combiner<W> {
    private static final class Waiter<W> {
        private final W write;
        private final int size;
        private final Condition changed;
        private boolean isTaken;
        private boolean isDone;

        Waiter(W write, int size, Condition changed) {
            this.write = write;
            this.size = size;
            this.changed = changed;
        }
    }

    private static final class Line<W> {
        private final Deque<Waiter<W>> waiting = new ArrayDeque<>();
        private int running;
    }

    private final int maxSize;
    private final Duration maxWait;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Line<W>> lines = new HashMap<>();

    /**
     * @param maxSize the most that the sizes of the writes of one transaction add up to
     * @param maxWait after this time, a write no longer waits for the running transactions, and begins another
     */
    public Combiner(int maxSize, Duration maxWait) {
        this.maxSize = maxSize;
        this.maxWait = maxWait;
    }

    /**
     * Returns when a transaction with this write has ended, on this thread or another.
     *
     * @param transaction runs if it is this thread's turn. Its argument returns the writes, this one first, and always
     *                    the same ones. It should ask for them when it has its connection, so that no other write
     *                    waits for that. What it throws reaches only this thread
     */
    public void run(String key, W write, int size, Consumer<Supplier<List<W>>> transaction) {
        Waiter<W> own = new Waiter<>(write, size, lock.newCondition());
        if (awaitTurn(key, own)) {
            List<Waiter<W>> batch = new ArrayList<>(List.of(own));
            try {
                transaction.accept(Suppliers.memoize(() -> fill(key, batch)));
            } finally {
                finish(key, batch);
            }
        }
    }

    /** Returns false if the transaction of another thread had the write. */
    private boolean awaitTurn(String key, Waiter<W> own) {
        lock.lock();
        try {
            Line<W> line = lines.computeIfAbsent(key, any -> new Line<>());
            line.waiting.add(own);
            long leftNanos = maxWait.toNanos();
            while (!own.isTaken && line.running > 0 && line.waiting.size() < maxSize && leftNanos > 0) {
                leftNanos = await(own, leftNanos);
            }
            if (own.isTaken) {
                while (!own.isDone) {
                    own.changed.awaitUninterruptibly();  // the other thread may still commit the write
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

    private long await(Waiter<W> own, long nanos) {
        try {
            return own.changed.awaitNanos(nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }

    private List<W> fill(String key, List<Waiter<W>> batch) {
        lock.lock();
        try {
            Deque<Waiter<W>> waiting = lines.get(key).waiting;
            int size = batch.get(0).size;
            while (!waiting.isEmpty() && size + waiting.element().size <= maxSize) {
                Waiter<W> next = waiting.remove();
                next.isTaken = true;
                size += next.size;
                batch.add(next);
            }
            return batch.stream().map(waiter -> waiter.write).toList();
        } finally {
            lock.unlock();
        }
    }

    private void finish(String key, List<Waiter<W>> batch) {
        lock.lock();
        try {
            for (Waiter<W> waiter : batch) {
                waiter.isDone = true;
                waiter.changed.signal();
            }
            Line<W> line = lines.get(key);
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
