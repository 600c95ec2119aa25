package apidrive.api.objects;

import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Generates any number of bytes from their offsets, so that all chunks differ, and hashes them with SHA-256. */
final class GeneratedBytes extends InputStream {
    final MessageDigest digest;
    private final long end;
    private long position;

    GeneratedBytes(long end) {
        this.end = end;
        try {
            this.digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        if (position == end) {
            return -1;
        }
        int count = (int) Math.min(length, end - position);
        for (int i = 0; i < count; i++) {
            into[offset + i] = at(position + i);
        }
        digest.update(into, offset, count);
        position += count;
        return count;
    }

    static byte[] bytes(long from, long to) {
        byte[] bytes = new byte[(int) (to - from)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = at(from + i);
        }
        return bytes;
    }

    /** Returns one of the four bytes of the chunk number, in rotation, XORed with the offset. */
    private static byte at(long position) {
        return (byte) (position >>> 16 >>> 8 * (position & 3) ^ position);
    }
}
