package apidrive.common.wire;

import java.io.IOException;
import java.io.InputStream;

/**
 * Hashes the bytes that are read from a stream. A protocol that verifies a checksum and the drive that stores the
 * bytes add their algorithms to the same {@link #hasher}, so that none is computed twice. Closing it does nothing.
 */
public class HashingStream extends BulkInput {
    private final InputStream in;
    private final MultiHasher hasher = new MultiHasher();

    protected HashingStream(InputStream in) {
        this.in = in;
    }

    /** Returns {@code in} itself if it hashes its bytes already. Nothing must have been read from it. */
    public static HashingStream of(InputStream in) {
        return in instanceof HashingStream hashing ? hashing : new HashingStream(in);
    }

    public final MultiHasher hasher() {
        return hasher;
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        int count = in.read(into, offset, length);
        if (count > 0) {
            hasher.update(into, offset, count);
        }
        return count;
    }
}
