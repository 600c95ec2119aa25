package apidrive.client.http;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Builds the BSON body of a store request, so that a file can be read directly into it. The result equals
 * {@code Format.BSON.write} of the data and the write concern, but avoids copying 64 KiB three times.
 */
public final class UploadRequestBody {
    /** Where the data begins. */
    public static final int OFFSET = 15;
    private static final byte BINARY = 5;
    private static final byte GENERIC = 0;
    private static final byte INT32 = 16;

    private UploadRequestBody() {
    }

    /**
     * Returns a body with {@code size} zero bytes at {@link #OFFSET}, for the caller to fill.
     *
     * @param copies the number of copies; null for the default of the network
     * @param ack    the number of copies to make before the answer; null for the default of the network
     */
    public static byte[] of(int size, Integer copies, Integer ack) {
        byte[] writeConcern = concat(member("Copies", copies), member("Ack", ack));
        ByteBuffer body = ByteBuffer.allocate(OFFSET + size + writeConcern.length + 1).order(ByteOrder.LITTLE_ENDIAN);
        body.putInt(body.capacity()).put(BINARY).put("Data\0".getBytes(StandardCharsets.US_ASCII)).putInt(size)
                .put(GENERIC).position(OFFSET + size).put(writeConcern);
        return body.array();
    }

    private static byte[] member(String name, Integer value) {
        byte[] key = (name + "\0").getBytes(StandardCharsets.US_ASCII);
        return value == null ? new byte[0]
                : ByteBuffer.allocate(1 + key.length + Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN)
                .put(INT32).put(key).putInt(value).array();
    }

    private static byte[] concat(byte[] one, byte[] other) {
        return ByteBuffer.allocate(one.length + other.length).put(one).put(other).array();
    }
}
