package apidrive.cluster.membership.member;

import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;

/** Reads untrusted bytes in the format of {@link Packer}. Throws MALFORMED if they are truncated or exceed a limit. */
public final class Unpacker {
    private static final int VARINT_BITS = 63;
    private final byte[] bytes;
    private final int end;
    private int position;

    public Unpacker(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    Unpacker(byte[] bytes, int from, int end) {
        this.bytes = bytes;
        this.position = from;
        this.end = end;
    }

    /** Creates an unpacker; throws MALFORMED if there are more than {@code max} bytes. */
    public static Unpacker bounded(byte[] bytes, int max) {
        if (bytes.length > max) {
            throw MALFORMED.because("the message has " + bytes.length + " bytes; at most " + max + " are allowed");
        }
        return new Unpacker(bytes);
    }

    int remaining() {
        return end - position;
    }

    public int get8() {
        require(1);
        return bytes[position++] & 0xFF;
    }

    public int get32() {
        return get8() << 24 | get8() << 16 | get8() << 8 | get8();
    }

    public long get64() {
        require(Long.BYTES);
        long value = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            value = value << 8 | bytes[position++] & 0xFF;
        }
        return value;
    }

    public long getCount() {
        long value = 0;
        for (int shift = 0; shift < VARINT_BITS; shift += 7) {
            int group = get8();
            value |= (long) (group & 0x7F) << shift;
            if (group < 0x80) {
                return value;
            }
        }
        throw MALFORMED.because("a varint is too long");
    }

    /** A number from 0 to {@code max}. */
    public int getCount(int max) {
        long value = getCount();
        if (value > max) {
            throw MALFORMED.because(value + " exceeds the limit of " + max);
        }
        return (int) value;
    }

    public NodeId getId() {
        return new NodeId(new UUID(get64(), get64()));
    }

    public byte[] getRaw(int count) {
        require(count);
        byte[] data = new byte[count];
        getRaw(data, 0, count);
        return data;
    }

    public void getRaw(byte[] into, int from, int count) {
        require(count);
        System.arraycopy(bytes, position, into, from, count);
        position += count;
    }

    public byte[] getBytes(int max) {
        return getRaw(getCount(max));
    }

    /** UTF-8 of at most {@code maxBytes}. */
    String getText(int maxBytes) {
        byte[] data = getBytes(maxBytes);
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(data)).toString();
        } catch (CharacterCodingException e) {
            throw MALFORMED.because("a text is not valid UTF-8", e);
        }
    }

    /** One of the values of an enum, written as its ordinal. */
    public <E extends Enum<E>> E getOneOf(E[] values) {
        return values[getCount(values.length - 1)];
    }

    private void require(int count) {
        if (remaining() < count) {
            throw truncated();
        }
    }

    private static ProblemException truncated() {
        return MALFORMED.because("the message is truncated");
    }
}
