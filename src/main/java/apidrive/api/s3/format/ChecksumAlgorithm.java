package apidrive.api.s3.format;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

import apidrive.common.text.LowerCase;
import apidrive.common.wire.Digest;

/** The algorithms of the {@code x-amz-checksum-} headers. Values are written in Base64. */
public enum ChecksumAlgorithm {
    CRC32(0xEDB88320L), CRC32C(0x82F63B78L), CRC64NVME(Crc64Nvme.POLYNOMIAL), SHA1(0), SHA256(0);

    private final long polynomial;  // with its bits reversed; 0 for a hash that is no CRC

    ChecksumAlgorithm(long polynomial) {
        this.polynomial = polynomial;
    }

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
        return "x-amz-checksum-" + LowerCase.of(name());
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
        } catch (IllegalArgumentException _) {
            throw S3Error.BAD_DIGEST.because("The value of " + header() + " is not Base64.");
        }
    }

    public boolean isCrc() {
        return polynomial != 0;
    }

    /** Returns the CRC of two sequences of bytes from the CRC of each, like {@code crc32_combine} of zlib. */
    public byte[] concatenate(byte[] first, byte[] second, long secondBytes) {
        long one = 1L << first.length * Byte.SIZE - 1;  // the polynomial 1
        long shifted = new BigInteger(1, first).longValue();
        long power = one >>> Byte.SIZE;  // x to the power of 8, 16, 32, ...
        for (long rest = secondBytes; rest > 0; rest >>>= 1) {
            if ((rest & 1) == 1) {
                shifted = multiply(shifted, power, one);
            }
            power = multiply(power, power, one);
        }
        return lastBytes(shifted ^ new BigInteger(1, second).longValue(), first.length);
    }

    /** Multiplies two polynomials over GF(2), modulo that of the CRC. */
    private long multiply(long left, long right, long one) {
        long product = 0;
        long term = right;
        for (long bit = one; bit != 0; bit >>>= 1) {
            product ^= (left & bit) == 0 ? 0 : term;
            term = term >>> 1 ^ (term & 1) * polynomial;
        }
        return product;
    }

    private static byte[] lastBytes(long value, int count) {
        return Arrays.copyOfRange(ByteBuffer.allocate(Long.BYTES).putLong(value).array(), Long.BYTES - count,
                Long.BYTES);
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
            byte[] value = lastBytes(crc.getValue(), bytes);
            crc.reset();
            return value;
        }

        @Override
        protected void engineReset() {
            crc.reset();
        }
    }
}
