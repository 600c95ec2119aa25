package apidrive.common.wire;

import static apidrive.common.problem.Problem.TOO_LARGE;

/**
 * At most 64 KiB of opaque bytes, with their digest and id. Every instance has a valid size and bytes that hash to its
 * id. The array is not copied and must not be modified.
 */
public final class Chunk {
    public static final int MAX_BYTES = 65_536;

    private final ChunkId id;
    private final Digest digest;
    private final byte[] data;

    private Chunk(ChunkId id, Digest digest, byte[] data) {
        this.id = id;
        this.digest = digest;
        this.data = data;
    }

    /** The chunk of these bytes, 0 to 65,536 of them; throws TOO_LARGE for more. */
    public static Chunk of(byte[] data) {
        if (data.length > MAX_BYTES) {
            throw TOO_LARGE.because("a chunk has at most " + MAX_BYTES + " bytes, not " + data.length);
        }
        Digest digest = Digest.of(data);
        return new Chunk(ChunkId.of(digest), digest, data);
    }

    public ChunkId id() {
        return id;
    }

    public Digest digest() {
        return digest;
    }

    /** The backing array, which must not be modified. */
    public byte[] data() {
        return data;
    }

    /** The size in bytes, 0 to 65,536. */
    public int size() {
        return data.length;
    }
}
