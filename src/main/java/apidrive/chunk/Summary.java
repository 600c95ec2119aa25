package apidrive.chunk;

import apidrive.common.wire.IdPrefix;

/**
 * A checksum of the chunks in one partition that should have the same number of copies. If two nodes have
 * equal summaries, they have the same chunks there, except with a probability of 1 in 2^64.
 *
 * @param count number of chunks, at least 1
 * @param sum   the XOR of PostgreSQL's {@code uuid_hash_extended(id, pins)} over these chunks
 */
public record Summary(IdPrefix prefix, int copies, long count, long sum) {
    /** The longest prefix, in bits, whose summaries a node can give without reading its chunks. */
    public static final int FINE_BITS = 16;
}
