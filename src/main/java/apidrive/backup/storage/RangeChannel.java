package apidrive.backup.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;

/** Reads a remote file by ranges. Small reads share one request. For one thread at a time. */
final class RangeChannel implements SeekableByteChannel {
    private static final int BUFFER_BYTES = 128 << 10;  // has the whole list of a pack's entries

    /** Returns exactly {@code length} bytes of the file. */
    @FunctionalInterface
    interface Ranges {
        byte[] read(long from, int length) throws IOException;
    }

    private final long size;
    private final Ranges ranges;
    private byte[] buffer = {};
    private long bufferStart;
    private long position;

    RangeChannel(long size, Ranges ranges) {
        this.size = size;
        this.ranges = ranges;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (position >= size) {
            return -1;
        }
        int length = (int) Math.min(into.remaining(), size - position);
        if (length > BUFFER_BYTES) {
            into.put(ranges.read(position, length));
        } else {
            if (position < bufferStart || position + length > bufferStart + buffer.length) {
                long start = Math.max(0, Math.min(position, size - BUFFER_BYTES));  // ZIP files are read from the end
                buffer = ranges.read(start, (int) Math.min(BUFFER_BYTES, size));
                bufferStart = start;
            }
            into.put(buffer, (int) (position - bufferStart), length);
        }
        position += length;
        return length;
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public SeekableByteChannel position(long next) {
        position = next;
        return this;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public int write(ByteBuffer bytes) {
        throw new NonWritableChannelException();
    }

    @Override
    public SeekableByteChannel truncate(long length) {
        throw new NonWritableChannelException();
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public void close() {
        // holds no connection
    }
}
