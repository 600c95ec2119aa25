package apidrive.client.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Collects a body into one array. Aborts at a size limit, because a server could send forever. */
final class BoundedBody extends AbortableBody {
    /** The expected length if the server announced none. */
    static final int UNKNOWN = -1;
    private static final int FIRST_CAPACITY = 1_024;

    /** The body was longer than allowed. */
    static final class TooLongException extends IOException {
        TooLongException(int maxBytes) {
            super("the answer is longer than " + maxBytes + " bytes");
        }
    }

    private final int maxBytes;
    private byte[] bytes;
    private int count;

    /** Accepts at most {@code maxBytes}. {@code expected} is the announced length, or negative if unknown. */
    BoundedBody(int maxBytes, long expected) {
        this.maxBytes = maxBytes;
        this.bytes = new byte[expected < 0 ? FIRST_CAPACITY : (int) Math.min(expected, maxBytes)];
    }

    @Override
    void consume(ByteBuffer buffer) throws TooLongException {
        int length = buffer.remaining();
        if (length > maxBytes - count) {
            throw new TooLongException(maxBytes);
        }
        if (length > bytes.length - count) {
            bytes = Arrays.copyOf(bytes, (int) Math.min(maxBytes, Math.max(count + length, 2L * bytes.length)));
        }
        buffer.get(bytes, count, length);
        count += length;
    }

    @Override
    public void onComplete() {
        result.complete(count == bytes.length ? bytes : Arrays.copyOf(bytes, count));
    }
}
