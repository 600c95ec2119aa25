package apidrive.backup.source;

import static apidrive.common.problem.Problem.DIGEST_MISMATCH;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.UUID;

import apidrive.chunk.Put;
import apidrive.common.tree.Label;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * Up to 4 MiB of the stored bytes of a {@link apidrive.directory.dumps.catalog.CatalogItem}. A backup stores a segment
 * as a node sends it, with big-endian numbers:
 *
 * <pre>
 *  32 bytes  SHA-256 of all that follows
 *  16        key of the item
 *   4        number of the segment, from 0
 *   8        stored bytes of the whole item
 *   4        length of the details
 *            the details, as JSON
 *            the bytes
 * </pre>
 *
 * @param details in the first segment, what the replicas of the root chunk know: see {@link #details(Label, int)}
 */
public record Segment(UUID key, int number, long itemBytes, Document details, byte[] data) {
    /** The bytes in each segment but the last. */
    public static final int BYTES = 4 << 20;
    /** The longest encoded segment. */
    public static final int MAX_ENCODED_BYTES = BYTES + 16_384;

    private static final int HEADER_BYTES = 64;

    /** Returns the number of segments of an item; an empty item has one. */
    public static int count(long itemBytes) {
        return Math.toIntExact(Math.max(1, Math.ceilDiv(itemBytes, BYTES)));
    }

    /** Returns the bytes in a segment of an item. */
    public static int length(long itemBytes, int number) {
        return (int) Math.min(BYTES, itemBytes - (long) number * BYTES);
    }

    /** Returns the details of an object. Private objects have no name and no type here. */
    static Document details(Label label, int copies) {
        return new Document().with("MediaType", label.mediaType()).with("FileName", label.fileName().orElse(null))
                .with("Encoding", label.contentEncoding().orElse(null)).with("Copies", copies);
    }

    /** Reads {@link #encode}; throws DIGEST_MISMATCH unless it is the intact segment with this key and number. */
    public static Segment decode(byte[] encoded, UUID key, int number) {
        if (encoded.length < HEADER_BYTES || !Arrays.equals(Arrays.copyOf(encoded, Digest.BYTES), digest(encoded))) {
            throw DIGEST_MISMATCH.because("its bytes do not match their SHA-256");
        }
        ByteBuffer in = ByteBuffer.wrap(encoded).position(Digest.BYTES);
        boolean isExpected = new UUID(in.getLong(), in.getLong()).equals(key) && in.getInt() == number;
        long itemBytes = in.getLong();
        int detailBytes = in.getInt();
        if (!isExpected || itemBytes < 0 || detailBytes < 0 || detailBytes > in.remaining()
                || in.remaining() - detailBytes != length(itemBytes, number)) {
            throw DIGEST_MISMATCH.because("other bytes are in the place of its bytes");
        }
        int start = HEADER_BYTES + detailBytes;
        Document details = Format.JSON.readDocument(Arrays.copyOfRange(encoded, HEADER_BYTES, start));
        return new Segment(key, number, itemBytes, details, Arrays.copyOfRange(encoded, start, encoded.length));
    }

    public byte[] encode() {
        byte[] json = Format.JSON.write(details);
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + json.length + data.length).position(Digest.BYTES)
                .putLong(key.getMostSignificantBits()).putLong(key.getLeastSignificantBits()).putInt(number)
                .putLong(itemBytes).putInt(json.length).put(json).put(data);
        return out.put(0, digest(out.array())).array();
    }

    /** The label of the object; meaningful in the first segment only. */
    public Label label() {
        return new Label(details.text("MediaType").orElse(Label.OCTETS), details.text("FileName"))
                .withContentEncoding(details.text("Encoding").orElse(null));
    }

    /** The copies that the object's chunks had; 0 if it had no chunks, and in all segments but the first. */
    public int copies() {
        return Math.clamp(details.number("Copies").orElse(0), 0, Put.MAX_COPIES);
    }

    private static byte[] digest(byte[] encoded) {
        return Digest.of(encoded, Digest.BYTES, encoded.length - Digest.BYTES).bytes();
    }
}
