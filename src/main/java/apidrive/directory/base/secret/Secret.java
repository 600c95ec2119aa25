package apidrive.directory.base.secret;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

import apidrive.common.wire.Digest;
import org.bouncycastle.util.encoders.Base32;

/** Creates, hashes and compares secrets: 256 random bits, written as 43 URL-safe characters (RFC 4648 §5). */
public final class Secret {
    private static final int BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Secret() {
    }

    public static String random() {
        return text(randomBytes(BYTES));
    }

    /** Returns random bytes, a multiple of five, as capital letters and digits that people can type (RFC 4648 §6). */
    static String randomBase32(int count) {
        return Base32.toBase32String(randomBytes(count));
    }

    /** Returns the SHA-256 of the text. A fast hash is safe for secrets, because 256 random bits cannot be guessed. */
    public static byte[] sha256(String text) {
        return Digest.begin("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the SHA-256 of the text in lower-case hexadecimal digits. */
    public static String hash(String text) {
        return HexFormat.of().formatHex(sha256(text));
    }

    /** Derives a secret for one {@code purpose}. The result does not reveal {@code secret}. */
    public static String derive(String secret, String purpose) {
        return text(sha256(purpose + ":" + secret));
    }

    /** Compares two secrets in constant time. */
    public static boolean areEqual(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    private static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
