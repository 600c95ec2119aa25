package apidrive.parser;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

import apidrive.common.wire.ReadOnlyChannel;

/** In a parser process: the file, whose blocks come from the node when they are needed. Not thread-safe. */
final class RemoteFile extends ReadOnlyChannel {
    private static final int MAX_CACHED_BLOCKS = 64;  // 32 MiB

    private final DataInputStream fromNode;
    private final DataOutputStream toNode;
    private final Map<Long, byte[]> blocks = new LinkedHashMap<>(MAX_CACHED_BLOCKS, 1, true);  // least recent first

    RemoteFile(long size, DataInputStream fromNode, DataOutputStream toNode) {
        super(size);
        this.fromNode = fromNode;
        this.toNode = toNode;
    }

    @Override
    protected void readFully(long from, int length, ByteBuffer into) throws IOException {
        for (long at = from; at < from + length;) {
            int offset = (int) (at % Message.BLOCK_BYTES);
            byte[] block = blockAt(at - offset);
            int count = Math.min(into.remaining(), block.length - offset);
            into.put(block, offset, count);
            at += count;
        }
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
            block = new byte[(int) Math.min(Message.BLOCK_BYTES, size() - offset)];
            Message.READ.writeTo(toNode);
            toNode.writeLong(offset);
            toNode.flush();
            fromNode.readFully(block);
            blocks.put(offset, block);
        }
        return block;
    }
}
