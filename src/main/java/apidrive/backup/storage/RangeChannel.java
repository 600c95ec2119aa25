package apidrive.backup.storage;

import java.io.IOException;
import java.nio.ByteBuffer;

import apidrive.common.wire.ReadOnlyChannel;

/** Reads a remote file by ranges. Small reads share one request. For one thread at a time. */
final class RangeChannel extends ReadOnlyChannel {
    private static final int BUFFER_BYTES = 128 << 10;  // has the whole list of a pack's entries

    /** Returns exactly {@code length} bytes of the file. */
    @FunctionalInterface
    interface Ranges {
        byte[] read(long from, int length) throws IOException;
    }

    private final Ranges ranges;
    private byte[] buffer = {};
    private long bufferStart;

    RangeChannel(long size, Ranges ranges) {
        super(size);
        this.ranges = ranges;
    }

    @Override
    protected void readFully(long from, int length, ByteBuffer into) throws IOException {
        if (length > BUFFER_BYTES) {
            into.put(ranges.read(from, length));
            return;
        }
        if (from < bufferStart || from + length > bufferStart + buffer.length) {
            long start = Math.max(0, Math.min(from, size() - BUFFER_BYTES));  // ZIP files are read from the end
            buffer = ranges.read(start, (int) Math.min(BUFFER_BYTES, size()));
            bufferStart = start;
        }
        into.put(buffer, (int) (from - bufferStart), length);
    }

    @Override
    public void close() {
        // holds no connection
    }
}
