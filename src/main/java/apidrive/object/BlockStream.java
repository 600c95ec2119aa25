package apidrive.object;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.UnaryOperator;

import apidrive.common.wire.BulkInput;
import apidrive.common.wire.Chunk;

/** A stream of bytes that come in blocks. Closing it does nothing. */
public final class BlockStream extends BulkInput {
    @FunctionalInterface
    public interface Blocks {
        /** Returns the next block, or null at the end and on every later call. */
        byte[] next() throws IOException;
    }

    private final Blocks blocks;
    private ByteBuffer block = ByteBuffer.allocate(0);

    public BlockStream(Blocks blocks) {
        this.blocks = blocks;
    }

    /** Returns a stream that applies {@code map} to each block read from {@code in}, never to an empty one. */
    public static InputStream map(InputStream in, UnaryOperator<byte[]> map) {
        return new BlockStream(() -> {
            byte[] buffer = new byte[Chunk.MAX_BYTES / 4];
            int read = in.read(buffer);
            if (read <= 0) {
                return read < 0 ? null : new byte[0];
            }
            return map.apply(read == buffer.length ? buffer : Arrays.copyOf(buffer, read));
        });
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        if (!fill()) {
            return -1;
        }
        int count = Math.min(length, block.remaining());
        block.get(into, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        while (!block.hasRemaining()) {
            byte[] next = blocks.next();
            if (next == null) {
                return false;
            }
            block = ByteBuffer.wrap(next);
        }
        return true;
    }
}
