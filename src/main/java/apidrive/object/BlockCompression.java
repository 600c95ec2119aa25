package apidrive.object;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.stream.LongStream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

import apidrive.object.read.RangeReader;
import apidrive.object.read.StoredBytes;

/**
 * The format of compressed contents. Each MiB is compressed separately, which allows random access. A block consists
 * of its length (4 bytes) and a zlib stream (RFC 1950). A trailing index lists the block offsets (8 bytes each).
 */
public final class BlockCompression {
    private static final int BLOCK_BYTES = 1 << 20;

    private BlockCompression() {
    }

    public static InputStream compress(InputStream plain) {
        return new BlockStream(new Compressor(plain));
    }

    /** Reads the uncompressed range [{@code from}, {@code to}); {@code size} is the total uncompressed size. */
    public static RangeReader read(StoredBytes stored, long size, long from, long to) {
        RangeReader blocks =
                stored.openRange(offset(stored, size, from / BLOCK_BYTES), offset(stored, size, blocks(to)));
        InputStream in = blocks.stream();
        Iterator<Long> numbers = LongStream.range(from / BLOCK_BYTES, blocks(to)).iterator();
        return blocks.decodedAs(() -> numbers.hasNext()
                ? RangeReader.slice(inflate(in), numbers.next() * BLOCK_BYTES, from, to) : null);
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
        return (bytes + BLOCK_BYTES - 1) / BLOCK_BYTES;
    }

    private static byte[] inflate(InputStream in) {
        try (InputStream block = new InflaterInputStream(
                new ByteArrayInputStream(in.readNBytes(new DataInputStream(in).readInt())))) {
            return block.readNBytes(BLOCK_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Compressor implements BlockStream.Blocks {
        private final InputStream plain;
        private final ByteArrayOutputStream index = new ByteArrayOutputStream();
        private long offset;
        private boolean isEnded;

        Compressor(InputStream plain) {
            this.plain = plain;
        }

        @Override
        public byte[] next() throws IOException {
            if (isEnded) {
                return null;
            }
            byte[] block = plain.readNBytes(BLOCK_BYTES);
            if (block.length == 0) {
                isEnded = true;
                return index.toByteArray();
            }
            ByteArrayOutputStream zlib = new ByteArrayOutputStream();
            try (OutputStream out = new DeflaterOutputStream(zlib)) {
                out.write(block);
            }
            index.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(offset).array());
            offset += Integer.BYTES + zlib.size();
            return ByteBuffer.allocate(Integer.BYTES + zlib.size()).putInt(zlib.size())
                    .put(zlib.toByteArray()).array();
        }
    }
}
