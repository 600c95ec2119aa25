package apidrive.common.wire;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.PublicKey;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The parts of Cloudstrype's array protocol besides its frames. A desktop member connects and sends its GUID; then the
 * node sends commands, and the member answers each with one {@link DesktopFrame}.
 */
public final class DesktopProtocol {
    /** The name by which a member asks for the extended protocol in the TLS handshake (ALPN, RFC 7301). */
    public static final String EXTENDED = "apidrive-member/1";
    /** A reply to LIST has at most this many ids, in ascending order. A reply without ids ends the list. */
    public static final int IDS_PER_PAGE = 1_000;
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{3,127}");
    private static final int GUID_BYTES = 16;
    private static final int STAT_BYTES = 16;
    private static final int ID_LINE_BYTES = 129;
    private static final int MESSAGE_BYTES = 4_096;  // a member may explain an error

    /** The data of a reply to STAT, in bytes. A negative capacity means that there is no limit. */
    public record Stat(long capacity, long used) {
        /** Empty if the data has the wrong length. */
        public static Optional<Stat> parse(byte[] data) {
            ByteBuffer bytes = ByteBuffer.wrap(data).order(ByteOrder.LITTLE_ENDIAN);
            return data.length == STAT_BYTES ? Optional.of(new Stat(bytes.getLong(), bytes.getLong()))
                    : Optional.empty();
        }

        public byte[] bytes() {
            return ByteBuffer.allocate(STAT_BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(capacity).putLong(used)
                    .array();
        }
    }

    private DesktopProtocol() {
    }

    /** Returns the first bytes of a connection: the GUID in the big-endian order of RFC 9562. */
    public static byte[] hello(UUID guid) {
        return ByteBuffer.allocate(GUID_BYTES).putLong(guid.getMostSignificantBits())
                .putLong(guid.getLeastSignificantBits()).array();
    }

    public static UUID readHello(InputStream in) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(DesktopFrame.readFully(in, GUID_BYTES));
        return new UUID(bytes.getLong(), bytes.getLong());
    }

    /** Returns the most data that the reply to a command of this type may have. */
    public static int maxReplyBytes(DesktopFrame.Type type) {
        return switch (type) {
            case GET -> DesktopFrame.MAX_DATA_BYTES;
            case LIST -> IDS_PER_PAGE * ID_LINE_BYTES;
            case PUT, DELETE, PING, STAT, ADDRESSES -> MESSAGE_BYTES;
        };
    }

    /** Whether a piece may have this id. Such an id is safe as a file name. */
    public static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    /** Returns the data of a reply to LIST: one id per line. */
    public static byte[] page(List<String> ids) {
        return String.join("\n", ids).getBytes(US_ASCII);
    }

    /** Returns the lines of a reply to LIST, but at most one more than {@link #IDS_PER_PAGE}. */
    public static List<String> readPage(byte[] data) {
        return new String(data, US_ASCII).lines().limit(IDS_PER_PAGE + 1).toList();
    }

    /** Returns the value that a member pins: the SHA-256 of the SubjectPublicKeyInfo, as in RFC 7469 §2.4. */
    public static Digest fingerprint(PublicKey key) {
        return Digest.of(key.getEncoded());
    }
}
