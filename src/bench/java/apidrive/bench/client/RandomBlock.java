package apidrive.bench.client;

import java.nio.ByteBuffer;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates unique, incompressible blocks of 64 KiB by writing a counter to several places of one random block. Not
 * thread-safe.
 */
public final class RandomBlock {
    public static final int BYTES = 65_536;
    private static final int STAMP_DISTANCE = 8_192;  // bytes between stamps
    private static final long RUN = System.nanoTime() << 24;
    private static final AtomicLong COUNT = new AtomicLong();

    private final byte[] bytes;
    private final int offset;

    /** Creates a block inside {@code bytes}, starting at {@code offset}. */
    public RandomBlock(byte[] bytes, int offset) {
        this.bytes = bytes;
        this.offset = offset;
        byte[] random = new byte[BYTES];
        new Random(RUN + COUNT.incrementAndGet()).nextBytes(random);
        System.arraycopy(random, 0, bytes, offset, BYTES);
    }

    public RandomBlock() {
        this(new byte[BYTES], 0);
    }

    /** Changes the block to a new value, and returns the backing array. */
    public byte[] next() {
        long number = RUN + COUNT.incrementAndGet();
        ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, BYTES);
        for (int at = 0; at < BYTES; at += STAMP_DISTANCE) {
            buffer.putLong(offset + at, number);
        }
        return bytes;
    }
}
