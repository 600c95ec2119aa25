package apidrive.cluster.membership.member;

import static apidrive.common.placement.SplitMix64.mix;

import java.util.List;

import apidrive.common.wire.NodeId;

/**
 * Digests of the member list, one for each of the 256 values of an id's first byte. They are updated with XOR, so a
 * change takes constant time. Suspects count as alive, because gossip resolves a suspicion within seconds; forgotten
 * members do not count. Equal digests let two nodes skip a comparison; they are not secure against an attacker.
 */
public final class MemberDigests {
    public static final int RANGES = 256;
    private static final int RANGE_SHIFT = 56;
    private static final int SUBRANGE_SHIFT = 48;

    private final long[] digests = new long[RANGES];

    /** Adds an entry, or removes one that was added. */
    void toggle(NodeId id, long sequence, ObservedState observed) {
        digests[range(id)] ^= of(id, sequence, observed);
    }

    long[] all() {
        return digests.clone();
    }

    /** The leading byte of an id. */
    static int range(NodeId id) {
        return (int) (id.high() >>> RANGE_SHIFT);
    }

    /** The two leading bytes of an id. */
    static int subrange(NodeId id) {
        return (int) (id.high() >>> SUBRANGE_SHIFT);
    }

    /** The digests of one range's 256 subranges, indexed by the second byte of the id. */
    public static long[] subranges(List<MemberEntry> range) {
        long[] subranges = new long[RANGES];
        for (MemberEntry entry : range) {
            NodeId id = entry.announcement().id();
            subranges[subrange(id) & RANGES - 1] ^= of(id, entry.announcement().sequence(), entry.observed());
        }
        return subranges;
    }

    /** Combines digests into one. */
    public static long root(long[] digests) {
        long root = 0;
        for (long digest : digests) {
            root = mix(root ^ digest);
        }
        return root;
    }

    private static long of(NodeId id, long sequence, ObservedState observed) {
        if (observed == ObservedState.FORGOTTEN) {
            return 0;
        }
        return mix(id.high() ^ mix(id.low() ^ mix(2 * sequence + (observed == ObservedState.DEAD ? 1 : 0))));
    }
}
