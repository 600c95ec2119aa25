package apidrive.api.s3.format;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

import apidrive.common.wire.Digest;

/** The algorithms of the {@code x-amz-checksum-} headers. Values are written in Base64. */
public enum ChecksumAlgorithm {
    CRC32, CRC32C, CRC64NVME, SHA1, SHA256;

    /** Returns the algorithm with this name in any case; empty if the node lacks it. */
    public static Optional<ChecksumAlgorithm> named(String name) {
        return Stream.of(values()).filter(algorithm -> algorithm.name().equalsIgnoreCase(name)).findFirst();
    }

    /** Returns the algorithm of a header or trailer; empty if the node lacks it. */
    public static Optional<ChecksumAlgorithm> ofHeader(String name) {
        return Stream.of(values()).filter(algorithm -> algorithm.header().equalsIgnoreCase(name)).findFirst();
    }

    /** Returns {@code COMPOSITE} for a checksum of checksums, which ends in their number; else {@code FULL_OBJECT}. */
    public static String type(String value) {
        return value.contains("-") ? "COMPOSITE" : "FULL_OBJECT";
    }

    public String header() {
        return "x-amz-checksum-" + name().toLowerCase(Locale.ROOT);
    }

    public String element() {
        return "Checksum" + name();
    }

    public MessageDigest begin() {
        return switch (this) {
            case CRC32 -> new CrcDigest(name(), new java.util.zip.CRC32(), Integer.BYTES);
            case CRC32C -> new CrcDigest(name(), new java.util.zip.CRC32C(), Integer.BYTES);
            case CRC64NVME -> new CrcDigest(name(), new Crc64Nvme(), Long.BYTES);
            case SHA1 -> Digest.begin("SHA-1");
            case SHA256 -> Digest.begin("SHA-256");
        };
    }

    /** Returns the bytes of a value. Throws BadDigest if it is not Base64. */
    public byte[] decode(String value) {
        try {
            return Base64.getDecoder().decode(value);
        } catch (IllegalArgumentException e) {
            throw S3Error.BAD_DIGEST.because("The value of " + header() + " is not Base64.");
        }
    }

    /** A CRC whose digest is its value, with the most significant byte first. */
    private static final class CrcDigest extends MessageDigest {
        private final Checksum crc;
        private final int bytes;

        CrcDigest(String name, Checksum crc, int bytes) {
            super(name);
            this.crc = crc;
            this.bytes = bytes;
        }

        @Override
        protected void engineUpdate(byte input) {
            crc.update(input);
        }

        @Override
        protected void engineUpdate(byte[] input, int offset, int length) {
            crc.update(input, offset, length);
        }

        @Override
        protected byte[] engineDigest() {
            byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(crc.getValue()).array();
            crc.reset();
            return Arrays.copyOfRange(value, Long.BYTES - bytes, Long.BYTES);
        }

        @Override
        protected void engineReset() {
            crc.reset();
        }
    }
}
