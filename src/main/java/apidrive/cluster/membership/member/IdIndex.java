package apidrive.cluster.membership.member;

import java.util.Arrays;
import java.util.Comparator;
import java.util.UUID;

import apidrive.common.wire.NodeId;

/**
 * Maps each node id to a slot: an array index that is stable until the id is removed. It is a chained hash table keyed
 * on the leading bits of the id. Ids are digests, so they spread evenly, and one array gives both look-up and
 * ascending order. An attacker who generates ids with a common prefix slows only that chain.
 */
final class IdIndex {
    static final int NONE = -1;
    private static final int FIRST_CAPACITY = 8;
    private static final int FIRST_BITS = 3;
    /** The load factor. Chains of two are no slower than shorter ones, and need half as many buckets. */
    private static final int IDS_PER_HEAD = 2;

    private long[] high = new long[FIRST_CAPACITY];
    private long[] low = new long[FIRST_CAPACITY];
    private int[] next = new int[FIRST_CAPACITY];
    private int[] heads = new int[1 << FIRST_BITS];
    private int headBits = FIRST_BITS;
    private int slots;
    private int size;
    private int free = NONE;

    IdIndex() {
        Arrays.fill(heads, NONE);
    }

    /** The number of slots ever used; every id's slot is below it. */
    int slots() {
        return slots;
    }

    /** The number of ids. */
    int size() {
        return size;
    }

    /** The number of allocated slots; {@link MemberColumns} needs as many. */
    int capacity() {
        return high.length;
    }

    /** The slot of an id, or {@link #NONE}. */
    int find(NodeId id) {
        int slot = heads[head(id.high())];
        while (slot != NONE && (high[slot] != id.high() || low[slot] != id.low())) {
            slot = next[slot];
        }
        return slot;
    }

    /** Adds an id that is not yet in the index and returns its slot. */
    int add(NodeId id) {
        if (size == IDS_PER_HEAD * heads.length) {
            rehash(headBits + 1);
        }
        int slot = free;
        if (slot == NONE) {
            slot = slots++;
            if (slot == high.length) {
                grow(slot + slot / 4 + FIRST_CAPACITY);
            }
        } else {
            free = next[slot];
        }
        size++;
        high[slot] = id.high();
        low[slot] = id.low();
        link(slot);
        return slot;
    }

    void remove(int slot) {
        int head = head(high[slot]);
        if (heads[head] == slot) {
            heads[head] = next[slot];
        } else {
            int before = heads[head];
            while (next[before] != slot) {
                before = next[before];
            }
            next[before] = next[slot];
        }
        next[slot] = free;
        free = slot;
        size--;
    }

    NodeId id(int slot) {
        return new NodeId(new UUID(high[slot], low[slot]));
    }

    /** At most {@code limit} slots of ids above {@code after} and not above {@code last}, ascending by id. */
    int[] between(NodeId after, NodeId last, int limit) {
        int[] found = new int[Math.min(limit, size)];
        int count = 0;
        int lastHead = head(last.high());
        for (int head = head(after.high()); head <= lastHead && count < found.length; head++) {
            for (int slot : chain(head)) {
                NodeId id = id(slot);
                if (id.compareTo(after) > 0 && id.compareTo(last) <= 0 && count < found.length) {
                    found[count++] = slot;
                }
            }
        }
        return Arrays.copyOf(found, count);
    }

    /** The slots of one chain, ascending by id. */
    private Integer[] chain(int head) {
        int length = 0;
        for (int slot = heads[head]; slot != NONE; slot = next[slot]) {
            length++;
        }
        Integer[] chain = new Integer[length];
        int count = 0;
        for (int slot = heads[head]; slot != NONE; slot = next[slot]) {
            chain[count++] = slot;
        }
        Arrays.sort(chain, Comparator.comparing(this::id));
        return chain;
    }

    private int head(long idHigh) {
        return (int) (idHigh >>> Long.SIZE - headBits);
    }

    private void link(int slot) {
        int head = head(high[slot]);
        next[slot] = heads[head];
        heads[head] = slot;
    }

    private void rehash(int bits) {
        int[] old = heads;
        headBits = bits;
        heads = new int[1 << bits];
        Arrays.fill(heads, NONE);
        for (int first : old) {
            for (int slot = first; slot != NONE;) {
                int following = next[slot];
                link(slot);
                slot = following;
            }
        }
    }

    private void grow(int capacity) {
        high = Arrays.copyOf(high, capacity);
        low = Arrays.copyOf(low, capacity);
        next = Arrays.copyOf(next, capacity);
    }
}
