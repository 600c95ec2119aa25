package apidrive.object.read;

import static apidrive.common.problem.Problem.DIGEST_MISMATCH;

import java.security.MessageDigest;
import java.util.HexFormat;

import apidrive.common.wire.Digest;

/**
 * Verifies the hash of an object while it is read, because another node may have given a wrong object for the hash.
 */
final class DigestVerifier {
    private static final int SHA1_DIGITS = 40;
    private static final int SHA256_DIGITS = 64;

    private final MessageDigest digest;
    private final String expected;
    private final Runnable onVerified;
    private long left;

    /** Verifies that {@code bytes} bytes have the hash {@code expected}; {@code onVerified} runs if they do. */
    DigestVerifier(long bytes, String expected, Runnable onVerified) {
        this.digest = Digest.begin(switch (expected.length()) {
            case SHA1_DIGITS -> "SHA-1";
            case SHA256_DIGITS -> "SHA-256";
            default -> "SHA-512";
        });
        this.left = bytes;
        this.expected = expected;
        this.onVerified = onVerified;
    }

    /** Adds the next leaf. Throws DIGEST_MISMATCH at the last one if the hash is different. */
    void update(byte[] leaf) {
        digest.update(leaf);
        left -= leaf.length;
        if (left == 0) {
            if (!HexFormat.of().formatHex(digest.digest()).equals(expected)) {
                throw DIGEST_MISMATCH.because("the stored bytes do not have the hash " + expected);
            }
            onVerified.run();
        }
    }
}
