package apidrive.chunk;

import java.lang.ref.Cleaner;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Allocates off-heap memory, up to a limit. A buffer counts towards the limit until it is garbage-collected: if it
 * were freed earlier, it could be overwritten while the operating system is still sending it. Thread-safe.
 */
final class OffHeapBudget {
    private static final Cleaner CLEANER = Cleaner.create();
    private static final long NONE_LEFT = Long.MAX_VALUE / 2;

    private final AtomicLong allocated = new AtomicLong();
    private final long maxBytes;

    /** {@code maxBytes} is the limit in bytes. */
    OffHeapBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns a buffer, which is freed when nothing refers to it any more; empty if the limit is reached. */
    Optional<ByteBuffer> allocate(int bytes) {
        AtomicLong count = allocated;
        if (count.addAndGet(bytes) > maxBytes) {
            count.addAndGet(-bytes);
            return Optional.empty();
        }
        try {
            ByteBuffer buffer = ByteBuffer.allocateDirect(bytes);
            CLEANER.register(buffer, () -> count.addAndGet(-bytes));
            return Optional.of(buffer);
        } catch (OutOfMemoryError _) {
            // -XX:MaxDirectMemorySize is below maxBytes. Stop trying, because each failed allocation triggers a GC.
            count.set(NONE_LEFT);
            return Optional.empty();
        }
    }
}
