package apidrive.client.crypto;

import java.io.ByteArrayOutputStream;
import java.security.SecureRandom;

/** Creates byte arrays. */
final class Bytes {
    private static final SecureRandom RANDOM = new SecureRandom();

    private Bytes() {
    }

    static byte[] random(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    static byte[] join(byte[]... parts) {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            joined.writeBytes(part);
        }
        return joined.toByteArray();
    }
}
