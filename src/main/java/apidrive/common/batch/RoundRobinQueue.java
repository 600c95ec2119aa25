package apidrive.common.batch;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A bounded queue in which the addresses of clients take turns. When it is full, a reserve of another quarter of its
 * capacity still takes elements from addresses that have few. Not thread-safe.
 */
public final class RoundRobinQueue<T> {
    private final int capacity;
    private final Map<String, Deque<T>> byAddress = new LinkedHashMap<>();
    private int size;

    public RoundRobinQueue(int capacity) {
        this.capacity = capacity;
    }

    /** Adds an element; returns false if there is no room for this address. */
    public boolean offer(String address, T element) {
        int own = byAddress.containsKey(address) ? byAddress.get(address).size() : 0;
        if (size >= capacity && size + own >= capacity + capacity / 4) {
            return false;
        }
        byAddress.computeIfAbsent(address, absent -> new ArrayDeque<>()).add(element);
        size++;
        return true;
    }

    /** Removes the oldest element of the next address; returns null if the queue is empty. */
    public T poll() {
        if (isEmpty()) {
            return null;
        }
        String address = byAddress.keySet().iterator().next();
        Deque<T> own = byAddress.remove(address);
        T element = own.remove();
        if (!own.isEmpty()) {
            byAddress.put(address, own);
        }
        size--;
        return element;
    }

    /** Returns the element that {@link #poll} would remove from a queue that is not empty. */
    T next() {
        return byAddress.values().iterator().next().element();
    }

    /** Removes an element; returns false if the queue no longer has it. */
    boolean remove(String address, T element) {
        Deque<T> own = byAddress.get(address);
        if (own == null || !own.remove(element)) {
            return false;
        }
        if (own.isEmpty()) {
            byAddress.remove(address);
        }
        size--;
        return true;
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }
}
