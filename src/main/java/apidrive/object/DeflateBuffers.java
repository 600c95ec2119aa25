package apidrive.object;

import static com.google.common.base.Preconditions.checkState;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/**
 * Compresses through buffers outside the heap. Up to Java 21, no garbage is collected while zlib works on an array
 * (JEP 423), so parallel uploads could cause an OutOfMemoryError. There is one pair of buffers for each processor,
 * which also leaves processor time to other requests. Thread-safe.
 */
final class DeflateBuffers {
    /** The largest input of one call. */
    static final int BYTES = 64 << 10;

    private static final int PAIRS = Runtime.getRuntime().availableProcessors();
    private static final Semaphore TURNS = new Semaphore(PAIRS, true);
    private static final Queue<DeflateBuffers> FREE =
            new ConcurrentLinkedQueue<>(Stream.generate(DeflateBuffers::new).limit(PAIRS).toList());

    private final ByteBuffer input = ByteBuffer.allocateDirect(BYTES);
    private final ByteBuffer output = ByteBuffer.allocateDirect(BYTES);

    private DeflateBuffers() {
    }

    /** Passes the first {@code length} bytes to the deflater, and returns all output that it has so far. */
    static List<byte[]> deflate(Deflater deflater, byte[] plain, int length) {
        TURNS.acquireUninterruptibly();  // soon, because the other callers only compute
        DeflateBuffers buffers = FREE.remove();
        try {
            deflater.setInput(buffers.input.clear().put(plain, 0, length).flip());
            List<byte[]> parts = new ArrayList<>();
            for (int count; (count = deflater.deflate(buffers.output.clear())) > 0; ) {
                byte[] part = new byte[count];
                buffers.output.get(0, part);
                parts.add(part);
            }
            checkState(deflater.needsInput(), "zlib has not read all of its input");
            return parts;
        } finally {
            FREE.add(buffers);
            TURNS.release();
        }
    }
}
