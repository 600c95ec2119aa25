package apidrive.common.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32;

import apidrive.common.net.Hosts;

/**
 * Lets one node fetch the keys of a drive. The text is a secret until it has been used; it contains no lasting key.
 *
 * @param node      URL of the node that created the token
 * @param directory id of the drive's directory, which signs the answer
 * @param key       an Ed25519 key of {@link #KEY_BYTES} bytes, made for this token; it signs the request
 */
public record JoinToken(URI node, UUID directory, SharedKey key) {
    private static final String PREFIX = "apidrive-join-";
    private static final int KEY_BYTES = 64;
    private static final int FIXED_BYTES = Integer.BYTES + 2 * Long.BYTES + KEY_BYTES;  // checksum, directory, key

    /** Whether the text is meant as a token, even if it is damaged. */
    static boolean isToken(String text) {
        return text.startsWith(PREFIX);
    }

    /** Reads a token; empty if {@code text} is not a valid token. */
    public static Optional<JoinToken> parse(String text) {
        try {
            byte[] bytes = isToken(text) ? Base64.getUrlDecoder().decode(text.substring(PREFIX.length()))
                    : new byte[0];
            ByteBuffer in = ByteBuffer.wrap(bytes);
            if (bytes.length <= FIXED_BYTES || in.getInt() != checksum(bytes)) {
                return Optional.empty();
            }
            UUID directory = new UUID(in.getLong(), in.getLong());
            SharedKey key = new SharedKey(Arrays.copyOfRange(bytes, in.position(), FIXED_BYTES));
            URI node = URI.create(new String(bytes, FIXED_BYTES, bytes.length - FIXED_BYTES, UTF_8));
            return Optional.of(new JoinToken(node, directory, key)).filter(_ -> Hosts.isCanonical(node));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** The token as text, which {@link #parse} reads. */
    public String text() {
        byte[] url = node.toString().getBytes(UTF_8);
        ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + url.length).putInt(0)
                .putLong(directory.getMostSignificantBits()).putLong(directory.getLeastSignificantBits())
                .put(key.bytes()).put(url);
        return PREFIX + Base64.getUrlEncoder().withoutPadding()
                .encodeToString(out.putInt(0, checksum(out.array())).array());
    }

    /** Returns the value of a setting with all but the prefix of each token removed, so that it can be shown. */
    public static String redact(String text) {
        return text.replaceAll(PREFIX + "[^,]+", PREFIX + "…");
    }

    /** Reveals mistakes in copying. Covers all bytes after the checksum's own. */
    private static int checksum(byte[] token) {
        CRC32 checksum = new CRC32();
        checksum.update(token, Integer.BYTES, token.length - Integer.BYTES);
        return (int) checksum.getValue();
    }
}
