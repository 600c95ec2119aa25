package apidrive.failures;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** The current state of the link from each node to each other node. Thread-safe. */
final class PeerLinks {
    /** What a link does with calls. */
    enum State {
        /** Calls work normally. */
        OPEN,
        /** Connections are closed. */
        CLOSED,
        /** All bytes are silently dropped. */
        CUT,
        /** A round trip takes half a second longer. */
        SLOW,
        /** Requests arrive, but answers are dropped. */
        UNANSWERED,
        /** Some bits of the answer's body are flipped. */
        GARBLED,
        /** The answer's body has no end. */
        ENDLESS
    }

    private final int nodes;
    private final Map<List<Integer>, State> states = new HashMap<>();
    private final List<Runnable> listeners = new ArrayList<>();

    /** Creates open links between this many nodes, numbered from 0. */
    PeerLinks(int nodes) {
        this.nodes = nodes;
    }

    /** Returns the state of a link; it is open if {@code from} is not the number of a node. */
    synchronized State between(int from, int to) {
        return states.getOrDefault(List.of(from, to), State.OPEN);
    }

    /** Sets the state of the links whose (from, to) pair is {@code selected}. */
    void set(State state, BiPredicate<Integer, Integer> selected) {
        synchronized (this) {
            for (int from = 0; from < nodes; from++) {
                for (int to = 0; to < nodes; to++) {
                    if (from != to && selected.test(from, to)) {
                        states.put(List.of(from, to), state);
                    }
                }
            }
        }
        notifyListeners();
    }

    /** Opens all links again. */
    void openAll() {
        synchronized (this) {
            states.clear();
        }
        notifyListeners();
    }

    /** Registers a listener that runs after each change. */
    synchronized void onChange(Runnable listener) {
        listeners.add(listener);
    }

    private void notifyListeners() {
        List<Runnable> snapshot;
        synchronized (this) {
            snapshot = List.copyOf(listeners);
        }
        snapshot.forEach(Runnable::run);
    }
}
