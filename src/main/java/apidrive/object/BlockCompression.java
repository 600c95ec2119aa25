package apidrive.object;

import static com.google.common.base.Preconditions.checkState;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.Semaphore;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

import apidrive.object.read.RangeReader;
import apidrive.object.read.StoredBytes;
import com.google.common.io.ByteStreams;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;

/**
 * The format of compressed contents. Each MiB is compressed separately, which allows random access. A block consists
 * of its length (4 bytes) and a zlib stream (RFC 1950). A trailing index lists the block offsets (8 bytes each).
 */
public final class BlockCompression {
    private static final int BLOCK_BYTES = 1 << 20;
    private static final int READ_BYTES = 64 << 10;  // what a stalled download keeps; divides BLOCK_BYTES
    /** One thread compresses on each processor at most, which leaves processor time to other requests. */
    private static final Semaphore TURNS = new Semaphore(Runtime.getRuntime().availableProcessors(), true);

    private BlockCompression() {
    }

    public static InputStream compress(InputStream plain) {
        return new BlockStream(new Compressor(plain));
    }

    /** Reads the uncompressed range [{@code from}, {@code to}); {@code size} is the total uncompressed size. */
    public static RangeReader read(StoredBytes stored, long size, long from, long to) {
        RangeReader blocks =
                stored.openRange(offset(stored, size, from / BLOCK_BYTES), offset(stored, size, blocks(to)));
        Decompressor plain = new Decompressor(blocks.stream(), from, to);
        return new RangeReader(blocks::await, () -> {
            blocks.close();
            plain.inflater.end();
        }, plain::next);
    }

    /** Returns where a block begins in the stored bytes; after the last block, where the index begins. */
    private static long offset(StoredBytes stored, long size, long block) {
        long index = stored.size() - blocks(size) * Long.BYTES;
        if (block == 0 || block == blocks(size)) {
            return block == 0 ? 0 : index;
        }
        try (RangeReader entry = stored.openRange(index + block * Long.BYTES, index + (block + 1) * Long.BYTES)) {
            return new DataInputStream(entry.stream()).readLong();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long blocks(long bytes) {
        return Math.ceilDiv(bytes, BLOCK_BYTES);
    }

    private static final class Decompressor {
        private final Inflater inflater = new Inflater();
        private final DataInputStream stored;
        private final long to;
        private long position;
        private InputStream compressed = InputStream.nullInputStream();  // the rest of the current block
        private InputStream plain;  // null before the first block

        Decompressor(InputStream stored, long from, long to) {
            this.stored = new DataInputStream(stored);
            this.position = from;
            this.to = to;
        }

        byte[] next() {
            if (position >= to) {
                return null;
            }
            try {
                if (plain == null || position % BLOCK_BYTES == 0) {
                    openBlock();
                }
                byte[] bytes = new byte[(int) Math.min(READ_BYTES - position % READ_BYTES, to - position)];
                ByteStreams.readFully(plain, bytes);
                position += bytes.length;
                return bytes;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void openBlock() throws IOException {
            ByteStreams.exhaust(compressed);
            compressed = ByteStreams.limit(stored, stored.readInt());
            inflater.reset();
            plain = new InflaterInputStream(compressed, inflater, READ_BYTES);
            plain.skipNBytes(position % BLOCK_BYTES);
        }
    }

    /** Keeps a block in small arrays, because G1 gives a large one whole regions. */
    private static final class Compressor implements BlockStream.Blocks {
        private final InputStream plain;
        private final ByteArrayOutputStream index = new ByteArrayOutputStream();
        private final Deque<byte[]> pending = new ArrayDeque<>();
        private long offset;
        private boolean isEnded;

        Compressor(InputStream plain) {
            this.plain = plain;
        }

        @Override
        public byte[] next() throws IOException {
            if (!pending.isEmpty() || isEnded) {
                return pending.poll();
            }
            if (!compressBlock()) {
                pending.clear();
                isEnded = true;
                return index.toByteArray();
            }
            int length = pending.stream().mapToInt(bytes -> bytes.length).sum();
            index.writeBytes(Longs.toByteArray(offset));
            offset += Integer.BYTES + length;
            return Ints.toByteArray(length);
        }

        /** Adds the zlib stream of the next block to {@link #pending}; returns false if that block is empty. */
        private boolean compressBlock() throws IOException {
            try (Deflater deflater = new Deflater()) {
                InputStream block = ByteStreams.limit(plain, BLOCK_BYTES);
                byte[] part = new byte[READ_BYTES];
                byte[] output = new byte[READ_BYTES];
                while (!deflater.finished()) {
                    int count = block.readNBytes(part, 0, part.length);
                    deflater.setInput(part, 0, count);
                    if (count < part.length) {
                        deflater.finish();
                    }
                    drain(deflater, output);
                }
                return deflater.getBytesRead() > 0;
            }
        }

        /** Adds all output that the deflater has so far to {@link #pending}. */
        private void drain(Deflater deflater, byte[] output) {
            TURNS.acquireUninterruptibly();  // soon, because the other callers only compute
            try {
                for (int count; (count = deflater.deflate(output)) > 0; ) {
                    pending.add(Arrays.copyOf(output, count));
                }
                checkState(deflater.needsInput(), "zlib has not read all of its input");
            } finally {
                TURNS.release();
            }
        }
    }
}
