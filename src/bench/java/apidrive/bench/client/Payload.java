package apidrive.bench.client;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;

/**
 * Makes the bytes of files from a seed, almost for free. A file repeats one random block, and each repetition begins
 * with another number, so no server can compress or deduplicate it. Not thread-safe.
 */
public final class Payload {
    public static final int KIB = 1 << 10;
    public static final int MIB = 1 << 20;
    private static final byte[] RANDOM = new byte[MIB];

    static {
        new Random(1).nextBytes(RANDOM);
    }

    private final byte[] block;
    private final int blocks;

    /** {@code bytes} is the size of each file: 8 bytes to 1 MiB, or a multiple of 1 MiB. */
    public Payload(int bytes) {
        block = Arrays.copyOf(RANDOM, Math.min(bytes, MIB));
        blocks = bytes / block.length;
    }

    int blocks() {
        return blocks;
    }

    int blockBytes() {
        return block.length;
    }

    public int bytes() {
        return blocks * block.length;
    }

    /** Returns a block of the file with this seed; the next call overwrites it. */
    public byte[] block(long seed, int number) {
        return ByteBuffer.wrap(block).putLong(0, seed + number).array();
    }
}
