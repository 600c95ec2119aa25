package apidrive.cluster.membership.member;

import java.util.Arrays;

/**
 * The data of all members, in parallel arrays indexed by the slots of {@link IdIndex}. A million objects with their
 * headers and references would need three times the heap. Times are in tenths of a second.
 */
final class MemberColumns {
    private static final ObservedState[] OBSERVED = ObservedState.values();
    private static final int OBSERVED_MASK = 3;
    private static final int PLACED = 4;
    private static final int LEFT = 8;
    private static final int HEARD = 16;
    private static final int REPORTED = 32;
    private static final int LOW_ON_SPACE = 64;

    private byte[][] packed = {};
    private byte[] flags = {};
    private int[] since = {};
    private int[] heard = {};
    private int[] used = {};
    private float[] load = {};
    private float[] lacking = {};

    /** Grows the arrays to at least {@code capacity} slots. */
    void grow(int capacity) {
        if (capacity > packed.length) {
            packed = Arrays.copyOf(packed, capacity);
            flags = Arrays.copyOf(flags, capacity);
            since = Arrays.copyOf(since, capacity);
            heard = Arrays.copyOf(heard, capacity);
            used = Arrays.copyOf(used, capacity);
            load = Arrays.copyOf(load, capacity);
            lacking = Arrays.copyOf(lacking, capacity);
        }
    }

    /** Empties a slot for reuse. */
    void clear(int slot) {
        packed[slot] = null;
        flags[slot] = 0;
    }

    boolean isOccupied(int slot) {
        return packed[slot] != null;
    }

    byte[] packed(int slot) {
        return packed[slot];
    }

    long sequence(int slot) {
        return Announcement.sequenceOf(packed[slot]);
    }

    /** Stores the announcement and updates the {@code LEFT} flag to match. */
    void announcement(int slot, Announcement announcement) {
        packed[slot] = announcement.packed();
        flag(slot, LEFT, announcement.profile().declared() == AnnouncedState.LEFT);
    }

    ObservedState observed(int slot) {
        return OBSERVED[flags[slot] & OBSERVED_MASK];
    }

    void observed(int slot, ObservedState observed) {
        flags[slot] = (byte) (flags[slot] & ~OBSERVED_MASK | observed.ordinal());
    }

    boolean hasLeft(int slot) {
        return (flags[slot] & LEFT) != 0;
    }

    boolean isPlaced(int slot) {
        return (flags[slot] & PLACED) != 0;
    }

    void placed(int slot, boolean placed) {
        flag(slot, PLACED, placed);
    }

    /** Whether the slot has a member that is alive or suspect and has not left. */
    boolean isReachable(int slot) {
        return isOccupied(slot) && !hasLeft(slot) && observed(slot).compareTo(ObservedState.SUSPECT) <= 0;
    }

    int since(int slot) {
        return since[slot];
    }

    void since(int slot, int time) {
        since[slot] = time;
    }

    boolean isHeard(int slot) {
        return (flags[slot] & HEARD) != 0;
    }

    int heard(int slot) {
        return heard[slot];
    }

    void heard(int slot, int time) {
        heard[slot] = time;
        flag(slot, HEARD, true);
    }

    boolean hasLoadReport(int slot) {
        return (flags[slot] & REPORTED) != 0;
    }

    LoadReport loadReport(int slot) {
        return new LoadReport(Integer.toUnsignedLong(used[slot]), load[slot], lacking[slot],
                (flags[slot] & LOW_ON_SPACE) != 0);
    }

    void clearLoadReport(int slot) {
        flag(slot, REPORTED, false);
    }

    void loadReport(int slot, LoadReport loadReport) {
        used[slot] = (int) Math.min(loadReport.slotsUsed(), 0xFFFF_FFFFL);
        load[slot] = loadReport.load();
        lacking[slot] = loadReport.lacking();
        flag(slot, LOW_ON_SPACE, loadReport.isLowOnSpace());
        flag(slot, REPORTED, true);
    }

    private void flag(int slot, int flag, boolean set) {
        flags[slot] = (byte) (flags[slot] & ~flag | (set ? flag : 0));
    }
}
