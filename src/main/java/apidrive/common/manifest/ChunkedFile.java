package apidrive.common.manifest;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;

import apidrive.common.wire.Chunk;

/** A file read as chunks of 65,536 bytes; the last may be shorter. Thread-safe. */
public final class ChunkedFile implements Closeable {
    private final Path path;
    private final FileChannel channel;
    private final long length;
    private final FileTime modified;

    private ChunkedFile(Path path, FileChannel channel) throws IOException {
        this.path = path;
        this.channel = channel;
        this.length = channel.size();
        this.modified = Files.getLastModifiedTime(path);
    }

    /** Opens a regular file, following symbolic links. */
    public static ChunkedFile open(Path path) throws IOException {
        if (Files.exists(path) && !Files.isRegularFile(path)) {
            throw new IOException(path + " is not a regular file, so its length is not known beforehand");
        }
        return new ChunkedFile(path, FileChannel.open(path, StandardOpenOption.READ));
    }

    /** The length in bytes when the file was opened. */
    public long length() {
        return length;
    }

    /** The number of chunks; 0 for an empty file. */
    public int count() {
        return (int) Math.ceilDiv(length, Chunk.MAX_BYTES);
    }

    /** The chunk's size in bytes, 1 to 65,536. */
    public int size(int order) {
        return (int) Math.min(Chunk.MAX_BYTES, length - (long) Chunk.MAX_BYTES * order);
    }

    /** Reads the chunk into {@code into} from {@code offset}; fails when the file has become shorter. */
    public void read(int order, byte[] into, int offset) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(into, offset, size(order));
        long position = (long) Chunk.MAX_BYTES * order;
        while (buffer.hasRemaining()) {
            int read = channel.read(buffer, position);
            if (read < 0) {
                throw new IOException(path + " became shorter while it was read");
            }
            position += read;
        }
    }

    /** Whether the length and modification time are the same as when the file was opened. */
    public boolean isUnchanged() throws IOException {
        return channel.size() == length && Files.getLastModifiedTime(path).equals(modified);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
