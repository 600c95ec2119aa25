package apidrive.common.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;

/** A file of a known size that is always open, and whose subclasses implement only the reading. Not thread-safe. */
public abstract class ReadOnlyChannel implements SeekableByteChannel {
    private final long size;
    private long position;

    protected ReadOnlyChannel(long size) {
        this.size = size;
    }

    /** Puts exactly {@code length} bytes into the buffer. The file has them at {@code from}, and they fit. */
    protected abstract void readFully(long from, int length, ByteBuffer into) throws IOException;

    /** Fills the buffer unless the file ends first, because some parsers rely on that. */
    @Override
    public final int read(ByteBuffer into) throws IOException {
        if (position >= size) {
            return -1;
        }
        int length = (int) Math.min(into.remaining(), size - position);
        readFully(position, length, into);
        position += length;
        return length;
    }

    @Override
    public final long position() {
        return position;
    }

    @Override
    public final SeekableByteChannel position(long newPosition) throws IOException {
        if (newPosition < 0) {
            throw new IOException("negative position");
        }
        position = newPosition;
        return this;
    }

    @Override
    public final long size() {
        return size;
    }

    @Override
    public final int write(ByteBuffer from) {
        throw new NonWritableChannelException();
    }

    @Override
    public final SeekableByteChannel truncate(long newSize) {
        throw new NonWritableChannelException();
    }

    @Override
    public final boolean isOpen() {
        return true;
    }
}
