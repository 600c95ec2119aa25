package apidrive.common.batch;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The tickets of a fair queue, as a tree: the share of the whole queue has a part for each address, and an address has
 * one for each credential. Parts that wait are kept sorted. With a search through all tickets instead, a client that
 * has thousands of them would hold the lock of the queue nearly all the time. Not thread-safe.
 */
final class Share<T> {
    private static final Comparator<Share<?>> BY_PLACES =
            Comparator.<Share<?>>comparingInt(share -> share.places).thenComparingLong(share -> share.position);
    private static final Comparator<Share<?>> BY_WAITING =
            Comparator.<Share<?>>comparingInt(share -> share.waiting).thenComparingLong(share -> share.position);

    private final Share<T> whole;  // null at the root
    private final String name;
    private final Map<String, Share<T>> parts = new HashMap<>();
    private final NavigableSet<Share<T>> byPlaces = new TreeSet<>(BY_PLACES);
    private final NavigableSet<Share<T>> byWaiting = new TreeSet<>(BY_WAITING);
    /** The waiting tickets of a share without parts, oldest first. */
    private final Deque<T> tickets = new ArrayDeque<>();
    private int places;
    private int waiting;
    /** Orders equal parts: a new part, and one that frees a place, goes behind the others. */
    private long position;
    private long lastPositionOfParts;

    /** Creates the share of a whole queue. */
    Share() {
        this(null, "", 0);
    }

    private Share(Share<T> whole, String name, long position) {
        this.whole = whole;
        this.name = name;
        this.position = position;
    }

    /** Returns or creates a part. It is removed when its last ticket leaves. */
    Share<T> part(String partName) {
        return parts.computeIfAbsent(partName, absent -> new Share<>(this, partName, ++lastPositionOfParts));
    }

    int places() {
        return places;
    }

    /** Whether a further place stays within {@code limit}. The first one always does. */
    boolean mayGrow(long limit) {
        return places == 0 || places < limit;
    }

    void takePlace() {
        count(1, 0);
    }

    void freePlace() {
        count(-1, 0);
    }

    void addWaiting(T ticket) {
        tickets.add(ticket);
        count(0, 1);
    }

    void removeWaiting(T ticket) {
        tickets.remove(ticket);
        count(0, -1);
    }

    /**
     * Tries the next ticket of each part, beginning with the part that has the fewest places, and returns the first
     * that may run.
     */
    Optional<T> next(Predicate<T> mayRun) {
        return byPlaces.stream().map(Share::first).filter(mayRun).findFirst();
    }

    /** Returns the newest ticket of the part with the most waiting tickets; a ticket must be waiting. */
    T newestOfLargest() {
        return parts.isEmpty() ? tickets.getLast() : byWaiting.last().newestOfLargest();
    }

    private T first() {
        return parts.isEmpty() ? tickets.getFirst() : byPlaces.first().first();
    }

    private void count(int morePlaces, int moreWaiting) {
        if (whole == null) {
            return;
        }
        whole.byPlaces.remove(this);  // the order must not change while the sets contain this share
        whole.byWaiting.remove(this);
        places += morePlaces;
        waiting += moreWaiting;
        if (morePlaces < 0) {
            position = ++whole.lastPositionOfParts;
        }
        if (waiting > 0) {
            whole.byPlaces.add(this);
            whole.byWaiting.add(this);
        } else if (places == 0) {
            whole.parts.remove(name);
        }
        whole.count(morePlaces, moreWaiting);
    }
}
