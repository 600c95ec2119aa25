package apidrive.object.owner;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

import apidrive.chunk.postgres.LeaseOwnerTable;
import apidrive.common.owner.Owner;
import apidrive.common.wire.Chunk;

/**
 * The bytes of the single chunks of each owner: the last count, and what this node has accepted since. Each number of
 * an address is also added to that of {@link Owner#STRANGERS}. Thread-safe.
 */
final class Meter {
    private final Map<String, Long> running = new HashMap<>();
    /** Chunks that were stored since the last count began. */
    private final Map<String, Long> uncounted = new HashMap<>();
    private Map<String, LeaseOwnerTable.Count> counted = Map.of();

    /** Returns the bytes of the leased chunks of an id, a whole slot for each. */
    synchronized long leased(String id) {
        return counted.getOrDefault(id, LeaseOwnerTable.Count.NONE).chunks() * Chunk.MAX_BYTES
                + uncounted.getOrDefault(id, 0L);
    }

    /** Returns the bytes of the leased chunks of an id, and those that it is sending. */
    synchronized long used(String id) {
        return leased(id) + running.getOrDefault(id, 0L);
    }

    /** Whether {@link #leased} is an estimate, which counts a chunk twice if it was stored twice. */
    synchronized boolean hasUncounted(Owner owner) {
        return uncounted.containsKey(owner.id());
    }

    /** Counts a chunk that is being sent, or throws the refusal of the room. No other thread adds any meanwhile. */
    synchronized void begin(Owner owner, long bytes, Supplier<Room> room) {
        room.get().require(bytes);
        add(running, owner, bytes);
    }

    /** Ends the write of a chunk. Its bytes go on counting. */
    synchronized void end(Owner owner, long bytes) {
        add(running, owner, -bytes);
        add(uncounted, owner, bytes);
    }

    /** Replaces the estimates by a new count, and returns it. One thread at a time may call this. */
    Map<String, LeaseOwnerTable.Count> count(Supplier<Map<String, LeaseOwnerTable.Count>> counter) {
        Map<String, Long> earlier;
        synchronized (this) {
            earlier = Map.copyOf(uncounted);
        }
        Map<String, LeaseOwnerTable.Count> count = counter.get();
        synchronized (this) {
            counted = count;
            earlier.forEach((id, bytes) -> add(uncounted, id, -bytes));
        }
        return count;
    }

    private static void add(Map<String, Long> sums, Owner owner, long bytes) {
        add(sums, owner.id(), bytes);
        if (owner.isStranger()) {
            add(sums, Owner.STRANGERS, bytes);
        }
    }

    private static void add(Map<String, Long> sums, String id, long bytes) {
        if (bytes != 0) {
            sums.merge(id, bytes, (sum, more) -> sum + more == 0 ? null : sum + more);
        }
    }
}
