package apidrive.client.crypto;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Encrypts and decrypts one version of a file: a header, then segments. Each segment authenticates its number and
 * whether it is the last, so reordered or missing segments are detected. Thread-safe.
 */
final class FileCipher {
    static final int SEGMENT_BYTES = 65_536;
    static final int SEALED_SEGMENT_BYTES = SEGMENT_BYTES + Sealer.OVERHEAD;
    private static final byte[] MAGIC = "ADE1".getBytes(US_ASCII);
    private static final int SALT_END = MAGIC.length + Sealer.SALT_BYTES;
    private static final int SHA256_BYTES = 32;
    static final int HEADER_BYTES = SALT_END + SHA256_BYTES + Sealer.OVERHEAD;

    private final byte[] salt;
    private final Sealer sealer;

    FileCipher(SpaceKey key, byte[] salt) {
        this.salt = salt.clone();
        this.sealer = new Sealer(key.secret(), salt, "file");
    }

    /** Returns the cipher for the salt in a header; {@link #openHeader} verifies the header. */
    static FileCipher ofHeader(SpaceKey key, byte[] header) {
        return new FileCipher(key, Arrays.copyOfRange(header, MAGIC.length, SALT_END));
    }

    /** The number of segments; an empty file has one. */
    static long segments(long plainSize) {
        return Math.max(1, Math.ceilDiv(plainSize, SEGMENT_BYTES));
    }

    static long storedSize(long plainSize) {
        return HEADER_BYTES + plainSize + segments(plainSize) * Sealer.OVERHEAD;
    }

    /** The inverse of {@link #storedSize}, and at least 0. */
    static long plainSize(long storedSize) {
        long body = storedSize - HEADER_BYTES;
        return Math.max(0, body - Math.ceilDiv(body, SEALED_SEGMENT_BYTES) * Sealer.OVERHEAD);
    }

    /** The position of a segment in the stored bytes. */
    static long offset(long segment) {
        return HEADER_BYTES + segment * SEALED_SEGMENT_BYTES;
    }

    /** Returns the header of a file whose plain bytes have this SHA-256, given in hexadecimal digits. */
    byte[] header(String sha256) {
        return Bytes.join(MAGIC, salt, sealer.seal(MAGIC, HexFormat.of().parseHex(sha256)));
    }

    /** Returns the SHA-256 of the plain bytes in hexadecimal digits. */
    String openHeader(byte[] header) throws IOException {
        return HexFormat.of().formatHex(sealer.open(Arrays.copyOf(header, MAGIC.length),
                Arrays.copyOfRange(header, SALT_END, HEADER_BYTES)).orElseThrow(FileCipher::damaged));
    }

    byte[] sealSegment(long number, boolean isLast, byte[] plain) {
        return sealer.seal(context(number, isLast), plain);
    }

    byte[] openSegment(long number, boolean isLast, byte[] sealed) throws IOException {
        return sealer.open(context(number, isLast), sealed).orElseThrow(FileCipher::damaged);
    }

    static IOException damaged() {
        return new IOException("the file cannot be decrypted: it was damaged or changed on the server");
    }

    private static byte[] context(long number, boolean isLast) {
        return ByteBuffer.allocate(Long.BYTES + 1).putLong(number).put((byte) (isLast ? 1 : 0)).array();
    }
}
