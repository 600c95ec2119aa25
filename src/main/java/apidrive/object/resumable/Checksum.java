package apidrive.object.resumable;

import static apidrive.common.problem.Problem.CHECKSUM_MISMATCH;
import static apidrive.common.problem.Problem.MALFORMED;

import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import apidrive.common.text.LowerCase;
import apidrive.common.wire.Digest;

/**
 * The checksum of the bytes of one request (tus 1.0, Checksum).
 *
 * @param algorithm as Java names it
 */
public record Checksum(String algorithm, byte[] expected) {
    private static final Map<String, String> ALGORITHMS =
            Map.of("sha1", "SHA-1", "sha256", "SHA-256", "sha512", "SHA-512");
    /** The supported algorithms, as clients name them. */
    public static final List<String> NAMES = List.of("sha1", "sha256", "sha512");

    /** Reads the name of the algorithm, a space and the digest in base64. Throws MALFORMED. */
    public static Checksum parse(String text) {
        String[] parts = text.strip().split(" ", 2);
        String algorithm = ALGORITHMS.get(LowerCase.of(parts[0]));
        if (algorithm == null || parts.length < 2) {
            throw MALFORMED.because("the checksum is not one of " + String.join(", ", NAMES)
                    + " and a digest in base64");
        }
        try {
            return new Checksum(algorithm, Base64.getDecoder().decode(parts[1].strip()));
        } catch (IllegalArgumentException e) {
            throw MALFORMED.because("the checksum is not in base64", e);
        }
    }

    MessageDigest digest() {
        return Digest.begin(algorithm);
    }

    /** Throws CHECKSUM_MISMATCH unless {@code digest} yields the expected value. */
    void require(MessageDigest digest) {
        if (!MessageDigest.isEqual(digest.digest(), expected)) {
            throw CHECKSUM_MISMATCH.because("the bytes do not have this " + algorithm + ", and were discarded");
        }
    }
}
