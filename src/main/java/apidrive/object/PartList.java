package apidrive.object;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import apidrive.common.wire.Digest;
import apidrive.object.read.RangeReader;
import apidrive.object.read.StoredBytes;

/**
 * The format of contents that were uploaded in parts. Each part is an encrypted object of its own. For each part in
 * order, the list has its root (32 bytes), plain size (8), key (32), and whether it is compressed (1).
 */
public final class PartList {
    private static final int PART_BYTES = Digest.BYTES + Long.BYTES + ContentKey.BYTES + 1;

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

    /** Reads a decrypted list. */
    public static List<Part> read(StoredBytes stored) {
        try (RangeReader all = stored.openRange(0, stored.size())) {
            DataInputStream in = new DataInputStream(all.stream());
            List<Part> parts = new ArrayList<>();
            while (parts.size() < stored.size() / PART_BYTES) {
                parts.add(new Part(Digest.ofBytes(in.readNBytes(Digest.BYTES)), in.readLong(),
                        new ContentEncoding(new ContentKey(in.readNBytes(ContentKey.BYTES)), in.readBoolean())));
            }
            return parts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
