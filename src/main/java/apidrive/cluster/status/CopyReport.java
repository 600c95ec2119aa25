package apidrive.cluster.status;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

import apidrive.cluster.membership.member.Packer;
import apidrive.cluster.membership.member.Unpacker;
import apidrive.common.wire.NodeId;

/**
 * The pins of one node that have a chunk which is damaged, lacks copies, or has only one.
 *
 * @param pins       at most {@link #MAX_PINS}
 * @param isComplete false if there are more, or if the node had no time to look at all chunks
 * @param isAlone    whether the network has only this node; then single copies are not listed
 */
public record CopyReport(Map<UUID, Weakness> pins, boolean isComplete, boolean isAlone) {
    public static final int MAX_PINS = 50_000;
    /** Bytes of the longest {@link #pack packed} report. */
    public static final int MAX_BYTES = 16 + 19 * MAX_PINS;

    /**
     * The worst that applies to a chunk of a pin.
     *
     * @param known     good copies on reachable nodes
     * @param wanted    copies that the chunk should have, at most one for each node
     * @param isDamaged whether this node's copy is damaged
     * @param isSole    whether this node has the only good copy
     */
    public record Weakness(int known, int wanted, boolean isDamaged, boolean isSole) {
        Weakness or(Weakness other) {
            return new Weakness(Math.min(known, other.known), Math.max(wanted, other.wanted),
                    isDamaged || other.isDamaged, isSole || other.isSole);
        }
    }

    /** Reads the output of {@link #pack}; throws MALFORMED. */
    static CopyReport unpack(byte[] bytes) {
        Unpacker in = new Unpacker(bytes);
        int flags = in.get8();
        Map<UUID, Weakness> pins = new HashMap<>();
        for (int left = in.getCount(MAX_PINS); left > 0; left--) {
            UUID pin = in.getId().uuid();
            int pinFlags = in.get8();
            pins.put(pin, new Weakness(in.get8(), in.get8(), (pinFlags & 1) != 0, (pinFlags & 2) != 0));
        }
        return new CopyReport(pins, (flags & 1) != 0, (flags & 2) != 0);
    }

    byte[] pack() {
        Packer out = new Packer().put8(flags(isComplete, isAlone)).putCount(pins.size());
        pins.forEach((pin, weakness) -> out.putId(new NodeId(pin)).put8(flags(weakness.isDamaged(), weakness.isSole()))
                .put8(weakness.known()).put8(weakness.wanted()));
        return out.toBytes();
    }

    private static int flags(boolean first, boolean second) {
        return (first ? 1 : 0) | (second ? 2 : 0);
    }
}
