package apidrive.object.owner;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.common.wire.BulkFilter;

/** The bytes of a running upload, which count against its owner until the directory has them. Thread-safe. */
public final class Reservation implements AutoCloseable {
    /** Where the bytes are counted. */
    interface Counter {
        /** May wait. Throws QUOTA_EXCEEDED and BUSY. */
        void add(long bytes);

        void subtract(long bytes);

        /** Reads again what the directory counts. */
        default void refresh() {
        }
    }

    private final Optional<Counter> counter;
    private final AtomicLong reserved = new AtomicLong();

    /** {@code counter} is empty for an owner without a limit. */
    Reservation(Optional<Counter> counter) {
        this.counter = counter;
    }

    /** Reserves bytes. May wait. Throws QUOTA_EXCEEDED if they do not fit, and BUSY. */
    public void add(long bytes) {
        counter.ifPresent(limited -> limited.add(bytes));
        reserved.addAndGet(bytes);
    }

    /** Returns a stream that reserves each byte that is read. It throws QUOTA_EXCEEDED when they no longer fit. */
    public InputStream count(InputStream body) {
        return counter.isEmpty() ? body : new BulkFilter(body) {
            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                int read = in.read(into, offset, length);
                if (read > 0) {
                    add(read);
                }
                return read;
            }
        };
    }

    /**
     * Notes that the directory counts the bytes so far. Reads its count first: the client could delay that, and
     * meanwhile use the same room for its other uploads.
     */
    public void settle() {
        counter.ifPresent(Counter::refresh);
        close();
    }

    @Override
    public void close() {
        counter.ifPresent(limited -> limited.subtract(reserved.getAndSet(0)));
    }
}
