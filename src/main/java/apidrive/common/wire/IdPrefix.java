package apidrive.common.wire;

import java.util.UUID;

/**
 * A partition of the id space: the chunk ids with the same leading {@code bits}, 0 to 48. Ids spread evenly over
 * partitions.
 *
 * @param value those bits, 0 to 2^bits − 1
 */
public record IdPrefix(int bits, long value) implements Comparable<IdPrefix> {
    /** Every id. */
    public static final IdPrefix ALL = new IdPrefix(0, 0);
    /** The bits after these are the UUID version, which is the same in every id. */
    public static final int MAX_BITS = 48;

    public IdPrefix {
        if (bits < 0 || bits > MAX_BITS || value < 0 || value >= 1L << bits) {
            throw new IllegalArgumentException("invalid id prefix: " + value + " in " + bits + " bits");
        }
    }

    /** The partition with a prefix of this length that contains {@code id}. */
    public static IdPrefix of(ChunkId id, int bits) {
        return new IdPrefix(bits, bits == 0 ? 0 : id.uuid().getMostSignificantBits() >>> Long.SIZE - bits);
    }

    public boolean contains(ChunkId id) {
        return of(id, bits).equals(this);
    }

    /** The partition's lowest id, in PostgreSQL's order. */
    public UUID first() {
        return new UUID(bits == 0 ? 0 : value << Long.SIZE - bits, 0);
    }

    /** The partition's highest id, in PostgreSQL's order. */
    public UUID last() {
        return new UUID(bits == 0 ? -1 : (value + 1 << Long.SIZE - bits) - 1, -1);
    }

    /** Orders partitions by their ids; only meaningful for prefixes of the same length. */
    @Override
    public int compareTo(IdPrefix other) {
        return Long.compare(value, other.value);
    }
}
