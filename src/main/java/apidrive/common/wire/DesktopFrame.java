package apidrive.common.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A command to a desktop member, or its reply, in Cloudstrype's array protocol. On the wire: type and status, one byte
 * each; the lengths of id and data, as little-endian 32-bit numbers; the id; the data.
 *
 * @param id   0 to 255 ASCII characters; a reply repeats the type and id of its command
 * @param data 0 to {@link #MAX_DATA_BYTES} bytes
 */
public record DesktopFrame(Type type, Status status, String id, byte[] data) {
    public static final int MAX_DATA_BYTES = 1 << 20;
    private static final int MAX_ID_BYTES = 255;
    private static final int HEADER_BYTES = 10;
    /** The size of the largest frame. */
    public static final int MAX_BYTES = HEADER_BYTES + MAX_ID_BYTES + MAX_DATA_BYTES;
    private static final byte[] NO_DATA = new byte[0];

    /** The ordinals are the numbers on the wire. */
    public enum Type {
        GET,
        PUT,
        DELETE,
        PING,
        /** The reply has the capacity and the bytes in use, as little-endian 64-bit numbers. */
        STAT,
        /** Only in the extended protocol. The reply has the next ids above the command's id: see DesktopProtocol. */
        LIST,
        /** Only in the extended protocol. The command's data says where to connect: see DesktopAddresses. */
        ADDRESSES
    }

    /** The ordinals are the numbers on the wire. */
    public enum Status {
        /** The status of a command. */
        NONE,
        SUCCESS,
        ERROR,
        /** Only in the extended protocol: a GET for an unknown id. The original protocol answers ERROR. */
        MISSING
    }

    /** The first ten bytes of a frame. */
    public record Header(Type type, Status status, int idLength, int dataLength) {
        /** Throws {@link ProtocolException} for unknown numbers and for lengths out of range. */
        public static Header read(InputStream in) throws IOException {
            ByteBuffer bytes = ByteBuffer.wrap(readFully(in, HEADER_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
            return new Header(Type.values()[inRange(bytes.get(), Type.values().length - 1, "type")],
                    Status.values()[inRange(bytes.get(), Status.values().length - 1, "status")],
                    inRange(bytes.getInt(), MAX_ID_BYTES, "id length"),
                    inRange(bytes.getInt(), MAX_DATA_BYTES, "data length"));
        }

        /** Reads the id and data that follow this header. */
        public DesktopFrame readRest(InputStream in) throws IOException {
            return new DesktopFrame(type, status, new String(readFully(in, idLength), ISO_8859_1),
                    readFully(in, dataLength));
        }

        private static int inRange(int value, int max, String name) throws ProtocolException {
            if (value < 0 || value > max) {
                throw new ProtocolException("a frame has the invalid " + name + " " + value);
            }
            return value;
        }
    }

    public static DesktopFrame command(Type type, String id) {
        return command(type, id, NO_DATA);
    }

    public static DesktopFrame command(Type type, String id, byte[] data) {
        return new DesktopFrame(type, Status.NONE, id, data);
    }

    public static DesktopFrame read(InputStream in) throws IOException {
        return Header.read(in).readRest(in);
    }

    public DesktopFrame reply(Status result) {
        return new DesktopFrame(type, result, id, NO_DATA);
    }

    /** Returns a reply with the status SUCCESS. */
    public DesktopFrame reply(byte[] result) {
        return new DesktopFrame(type, Status.SUCCESS, id, result);
    }

    public boolean isSuccess() {
        return status == Status.SUCCESS;
    }

    /** Sends the frame in one write, because Cloudstrype's client reads a header with a single read. */
    public void write(OutputStream out) throws IOException {
        out.write(bytes());
        out.flush();
    }

    public byte[] bytes() {
        return ByteBuffer.allocate(HEADER_BYTES + id.length() + data.length).order(ByteOrder.LITTLE_ENDIAN)
                .put((byte) type.ordinal()).put((byte) status.ordinal()).putInt(id.length()).putInt(data.length)
                .put(id.getBytes(ISO_8859_1)).put(data).array();
    }

    static byte[] readFully(InputStream in, int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("the other side closed the connection");
        }
        return bytes;
    }
}
