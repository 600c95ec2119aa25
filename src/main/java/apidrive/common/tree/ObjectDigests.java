package apidrive.common.tree;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

import apidrive.common.wire.Digest;

/** The hashes of an object's bytes (FIPS 180-4), in lower-case hexadecimal. */
public record ObjectDigests(String sha1, String sha256, String sha512) {
    public static final int SHA1_BYTES = 20;
    public static final int SHA256_BYTES = 32;
    public static final int SHA512_BYTES = 64;
    /** The combined length of the three digests. */
    static final int BYTES = SHA1_BYTES + SHA256_BYTES + SHA512_BYTES;

    public ObjectDigests {
        require(sha1, SHA1_BYTES);
        require(sha256, SHA256_BYTES);
        require(sha512, SHA512_BYTES);
    }

    public static ObjectDigests of(byte[] sha1, byte[] sha256, byte[] sha512) {
        HexFormat hex = HexFormat.of();
        return new ObjectDigests(hex.formatHex(sha1), hex.formatHex(sha256), hex.formatHex(sha512));
    }

    /** Hashes a whole object. */
    static ObjectDigests of(byte[] data) {
        return of(Digest.begin("SHA-1").digest(data), Digest.begin("SHA-256").digest(data),
                Digest.begin("SHA-512").digest(data));
    }

    /** Returns the text in lower case if it is a SHA-1, SHA-256 or SHA-512 in hexadecimal digits. */
    public static Optional<String> parseHash(String text) {
        return text.matches("([0-9a-fA-F]{40}|[0-9a-fA-F]{64}|[0-9a-fA-F]{128})")
                ? Optional.of(text.toLowerCase(Locale.ROOT)) : Optional.empty();
    }

    static ObjectDigests read(ByteBuffer from) {
        return of(next(from, SHA1_BYTES), next(from, SHA256_BYTES), next(from, SHA512_BYTES));
    }

    void write(ByteBuffer into) {
        HexFormat hex = HexFormat.of();
        into.put(hex.parseHex(sha1)).put(hex.parseHex(sha256)).put(hex.parseHex(sha512));
    }

    private static byte[] next(ByteBuffer from, int length) {
        byte[] bytes = new byte[length];
        from.get(bytes);
        return bytes;
    }

    private static void require(String hex, int bytes) {
        if (hex.length() != 2 * bytes) {
            throw new IllegalArgumentException("a digest of " + bytes + " bytes cannot have " + hex.length()
                    + " digits");
        }
    }
}
