package apidrive.object.read;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.function.Supplier;

import apidrive.common.wire.Chunk;
import apidrive.object.BlockStream;

/** A range of an object's bytes that is being read. */
public final class RangeReader implements AutoCloseable {
    private final Runnable onAwait;
    private final Runnable onClose;
    private final Supplier<byte[]> blocks;  // returns null after the last

    public RangeReader(Runnable onAwait, Runnable onClose, Supplier<byte[]> blocks) {
        this.onAwait = onAwait;
        this.onClose = onClose;
        this.blocks = blocks;
    }

    /** Waits for the first bytes. Throws if they cannot be read. */
    public RangeReader await() {
        onAwait.run();
        return this;
    }

    /** Returns the next block of bytes; null after the last. */
    public byte[] next() {
        return blocks.get();
    }

    /** Writes the bytes, leaf by leaf. An exception may leave the output incomplete. */
    public void writeTo(OutputStream out) throws IOException {
        for (byte[] data = blocks.get(); data != null; data = blocks.get()) {
            for (int done = 0; done < data.length; done += Chunk.MAX_BYTES) {  // an answer copies each write
                out.write(data, done, Math.min(Chunk.MAX_BYTES, data.length - done));
            }
        }
    }

    /** Returns the bytes as a stream, which can be read until this reader is closed. */
    public InputStream stream() {
        return new BlockStream(blocks::get);
    }

    /** Returns a reader of the blocks that {@code decoded} produces from this reader's bytes. */
    public RangeReader decodedAs(Supplier<byte[]> decoded) {
        return new RangeReader(onAwait, onClose, decoded);
    }

    @Override
    public void close() {
        onClose.run();
    }

    /** Returns the part of a block that is in a range. The block begins at {@code offset} in the object. */
    public static byte[] slice(byte[] block, long offset, long from, long to) {
        int first = (int) Math.max(0, from - offset);
        int end = (int) Math.min(block.length, to - offset);
        return end - first == block.length ? block : Arrays.copyOfRange(block, first, end);
    }
}
