package apidrive.directory.base.secret;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.gate.GateLimits;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Argon2id (RFC 9106) in PHC string format, {@code $argon2id$v=19$m=19456,t=2,p=1$salt$hash}. A hash takes 19 MiB and
 * about 40 ms; at most {@link GateLimits#PASSWORD_HASHES} are computed at a time. An imported hash may take up to 64
 * MiB, and is then computed alone.
 */
public final class Argon2Hash {
    private static final int MEMORY_KIB = 19_456;  // OWASP's minimum for t = 2, p = 1
    private static final int ITERATIONS = 2;
    private static final int LANES = 1;
    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;
    private static final int MAX_MEMORY_KIB = 65_536;  // the default of PHP
    private static final int MAX_ITERATIONS = 10;  // PHP's default is 4; 10 take about a second
    private static final String PREFIX = "$argon2id$v=19$m=" + MEMORY_KIB + ",t=" + ITERATIONS + ",p=" + LANES + "$";
    private static final String BASE64 = "((?:[A-Za-z0-9+/]{4}){2,32}(?:[A-Za-z0-9+/]{2,3})?)";
    private static final Pattern PHC = Pattern.compile(
            "\\$argon2id\\$v=19\\$m=([1-9]\\d{0,6}),t=([1-9]\\d?),p=([1-9]\\d?)\\$" + BASE64 + "\\$" + BASE64);
    private static final Semaphore HASHES = new Semaphore(GateLimits.PASSWORD_HASHES, true);
    private static final SecureRandom RANDOM = new SecureRandom();

    private Argon2Hash() {
    }

    /** Hashes {@code secret} with a random salt. */
    public static String of(String secret) {
        byte[] salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        Base64.Encoder base64 = Base64.getEncoder().withoutPadding();
        return PREFIX + base64.encodeToString(salt) + "$"
                + base64.encodeToString(hash(secret, salt, MEMORY_KIB, ITERATIONS, LANES, HASH_BYTES));
    }

    /** Whether a hash has the costs that {@link #of} uses. */
    public static boolean isCurrent(String phc) {
        return phc.startsWith(PREFIX);
    }

    /** Whether a text is an Argon2id hash that takes at most 64 MiB and ten iterations. No other one ever matches. */
    public static boolean isSupported(String phc) {
        return isSupported(PHC.matcher(phc));
    }

    private static boolean isSupported(Matcher parts) {
        return parts.matches() && Integer.parseInt(parts.group(1)) <= MAX_MEMORY_KIB
                && Integer.parseInt(parts.group(2)) <= MAX_ITERATIONS;
    }

    /** Returns whether {@code phc} is an Argon2id hash of {@code secret}. */
    public static boolean matches(String phc, String secret) {
        Matcher parts = PHC.matcher(phc);
        if (!isSupported(parts)) {
            return false;
        }
        byte[] expected = Base64.getDecoder().decode(parts.group(5));
        byte[] actual = hash(secret, Base64.getDecoder().decode(parts.group(4)), Integer.parseInt(parts.group(1)),
                Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)), expected.length);
        return MessageDigest.isEqual(expected, actual);
    }

    private static byte[] hash(String secret, byte[] salt, int memory, int iterations, int lanes, int length) {
        Argon2Parameters parameters = new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13).withMemoryAsKB(memory).withIterations(iterations)
                .withParallelism(lanes).withSalt(salt).build();
        int permits = memory > MEMORY_KIB ? GateLimits.PASSWORD_HASHES : 1;
        HASHES.acquireUninterruptibly(permits);  // soon, because the other callers only compute
        try {
            Argon2BytesGenerator generator = new Argon2BytesGenerator();
            generator.init(parameters);
            byte[] hash = new byte[length];
            generator.generateBytes(secret.getBytes(StandardCharsets.UTF_8), hash);
            return hash;
        } finally {
            HASHES.release(permits);
        }
    }
}
