package apidrive.cluster.membership.member;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

import apidrive.common.wire.NodeId;

/** Writes the binary formats of membership: numbers big-endian, counts and lengths as base-128 varints. */
public final class Packer {
    private static final int FIRST_SIZE = 64;
    private byte[] bytes;
    private int length;

    public Packer() {
        this(FIRST_SIZE);
    }

    public Packer(int expectedBytes) {
        bytes = new byte[expectedBytes];
    }

    public int length() {
        return length;
    }

    public byte[] toBytes() {
        return Arrays.copyOf(bytes, length);
    }

    public Packer put8(int value) {
        reserve(1)[length++] = (byte) value;
        return this;
    }

    public Packer put32(int value) {
        return put8(value >>> 24).put8(value >>> 16).put8(value >>> 8).put8(value);
    }

    public Packer put64(long value) {
        reserve(Long.BYTES);
        for (int shift = 56; shift >= 0; shift -= 8) {
            bytes[length++] = (byte) (value >>> shift);
        }
        return this;
    }

    /** Writes a non-negative varint; values below 128 need one byte. */
    public Packer putCount(long value) {
        long rest = value;
        while (rest > 0x7F) {
            put8((int) rest & 0x7F | 0x80);
            rest >>>= 7;
        }
        return put8((int) rest);
    }

    /** The number of bytes that {@link #putCount} writes. */
    public static int countBytes(long value) {
        return Math.max(1, (Long.SIZE - Long.numberOfLeadingZeros(value) + 6) / 7);
    }

    public Packer putId(NodeId id) {
        return put64(id.high()).put64(id.low());
    }

    /** Writes the bytes without a length prefix. */
    public Packer putRaw(byte[] data) {
        return putRaw(data, 0, data.length);
    }

    public Packer putRaw(byte[] data, int from, int count) {
        System.arraycopy(data, from, reserve(count), length, count);
        length += count;
        return this;
    }

    /** Writes the bytes with a length prefix. */
    public Packer putBytes(byte[] data) {
        return putCount(data.length).putRaw(data);
    }

    Packer putText(String text) {
        return putBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private byte[] reserve(int more) {
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + more, 2 * bytes.length));
        }
        return bytes;
    }
}
