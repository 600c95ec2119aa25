package apidrive.object;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import apidrive.common.wire.Digest;
import apidrive.object.read.RangeReader;
import apidrive.object.read.StoredBytes;
import com.google.common.collect.FluentIterable;

/**
 * The format of contents that were uploaded in parts. Each part is an encrypted object of its own. For each part in
 * order, the list has its root (32 bytes), plain size (8), key (32), and whether it is compressed (1).
 */
public final class PartList {
    private static final int PART_BYTES = Digest.BYTES + Long.BYTES + ContentKey.BYTES + 1;
    private static final int PAGE_BYTES = 500 * PART_BYTES;  // 100 KB in memory, for each download

    /** A stored part; {@code size} counts its plain bytes. */
    public record Part(Digest root, long size, ContentEncoding encoding) {
    }

    private PartList() {
    }

    public static byte[] encode(List<Part> parts) {
        ByteBuffer list = ByteBuffer.allocate(parts.size() * PART_BYTES);
        for (Part part : parts) {
            list.put(part.root().bytes()).putLong(part.size()).put(part.encoding().key().bytes())
                    .put((byte) (part.encoding().isCompressed() ? 1 : 0));
        }
        return list.array();
    }

    /** Reads a decrypted list, a page at a time. Its iterators throw the errors of reading. */
    public static Iterable<Part> read(StoredBytes stored) {
        List<Long> starts = Stream.iterate(0L, from -> from < stored.size(), from -> from + PAGE_BYTES).toList();
        return FluentIterable.from(starts)
                .transformAndConcat(from -> readPage(stored, from, Math.min(stored.size(), from + PAGE_BYTES)));
    }

    private static List<Part> readPage(StoredBytes stored, long from, long to) {
        try (RangeReader page = stored.openRange(from, to)) {
            DataInputStream in = new DataInputStream(page.stream());
            List<Part> parts = new ArrayList<>();
            while (parts.size() < (to - from) / PART_BYTES) {
                parts.add(new Part(Digest.ofBytes(in.readNBytes(Digest.BYTES)), in.readLong(),
                        new ContentEncoding(new ContentKey(in.readNBytes(ContentKey.BYTES)), in.readBoolean())));
            }
            return parts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
