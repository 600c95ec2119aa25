package apidrive.parser;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import java.util.LinkedHashMap;
import java.util.Map;

/** In a parser process: the file, whose blocks come from the node when they are needed. Not thread-safe. */
final class RemoteFile implements SeekableByteChannel {
    private static final int MAX_CACHED_BLOCKS = 64;  // 32 MiB

    private final long size;
    private final DataInputStream fromNode;
    private final DataOutputStream toNode;
    private final Map<Long, byte[]> blocks = new LinkedHashMap<>(MAX_CACHED_BLOCKS, 1, true);  // least recent first
    private long position;

    RemoteFile(long size, DataInputStream fromNode, DataOutputStream toNode) {
        this.size = size;
        this.fromNode = fromNode;
        this.toNode = toNode;
    }

    /** Fills the buffer unless the file ends first, because some parsers rely on that. */
    @Override
    public int read(ByteBuffer into) throws IOException {
        if (position >= size) {
            return -1;
        }
        long start = position;
        while (into.hasRemaining() && position < size) {
            int offset = (int) (position % Message.BLOCK_BYTES);
            byte[] block = blockAt(position - offset);
            int count = Math.min(into.remaining(), block.length - offset);
            into.put(block, offset, count);
            position += count;
        }
        return (int) (position - start);
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public SeekableByteChannel position(long newPosition) throws IOException {
        if (newPosition < 0) {
            throw new IOException("negative position");
        }
        position = newPosition;
        return this;
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public int write(ByteBuffer from) {
        throw new NonWritableChannelException();
    }

    @Override
    public SeekableByteChannel truncate(long newSize) {
        throw new NonWritableChannelException();
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    /** Frees the cached blocks. The file stays readable, so a task can give it to several parsers in turn. */
    @Override
    public void close() {
        blocks.clear();
    }

    private byte[] blockAt(long offset) throws IOException {
        byte[] block = blocks.get(offset);
        if (block == null) {
            if (blocks.size() == MAX_CACHED_BLOCKS) {
                blocks.remove(blocks.keySet().iterator().next());
            }
            block = new byte[(int) Math.min(Message.BLOCK_BYTES, size - offset)];
            Message.READ.writeTo(toNode);
            toNode.writeLong(offset);
            toNode.flush();
            fromNode.readFully(block);
            blocks.put(offset, block);
        }
        return block;
    }
}
