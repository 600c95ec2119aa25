package apidrive.common.tree;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

import apidrive.common.text.LowerCase;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;

/**
 * The hashes of an object's bytes (FIPS 180-4), in lower-case hexadecimal. Public bytes have SHA-1, SHA-256 and
 * SHA-512, by which clients find them. A private file has its SHA-256, or a composite hash if it was uploaded in
 * parts; and its SHA-1 if the protocol of the upload needed that. Ciphertext has none.
 *
 * @param composite the SHA-256 of the SHA-256s of N parts, followed by {@code -N}
 */
public record ObjectDigests(Optional<String> sha1, Optional<String> sha256, Optional<String> sha512,
        Optional<String> composite) {

    public static final int SHA1_BYTES = 20;
    public static final int SHA256_BYTES = 32;
    public static final int SHA512_BYTES = 64;
    public static final ObjectDigests NONE =
            new ObjectDigests(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    /** The combined length of the three digests. */
    static final int BYTES = SHA1_BYTES + SHA256_BYTES + SHA512_BYTES;

    public ObjectDigests {
        sha1.ifPresent(hex -> require(hex, SHA1_BYTES));
        sha256.ifPresent(hex -> require(hex, SHA256_BYTES));
        sha512.ifPresent(hex -> require(hex, SHA512_BYTES));
    }

    /** The digests of public bytes. */
    public ObjectDigests(String sha1, String sha256, String sha512) {
        this(Optional.of(sha1), Optional.of(sha256), Optional.of(sha512), Optional.empty());
    }

    /** The digests of public bytes. */
    public static ObjectDigests of(byte[] sha1, byte[] sha256, byte[] sha512) {
        HexFormat hex = HexFormat.of();
        return new ObjectDigests(hex.formatHex(sha1), hex.formatHex(sha256), hex.formatHex(sha512));
    }

    /** The digests of a private file. */
    public static ObjectDigests ofPrivate(Optional<byte[]> sha1, byte[] sha256) {
        HexFormat hex = HexFormat.of();
        return new ObjectDigests(sha1.map(hex::formatHex), Optional.of(hex.formatHex(sha256)), Optional.empty(),
                Optional.empty());
    }

    /** The digests of a file that was uploaded in parts; {@code hash} is the SHA-256 of the parts' SHA-256s. */
    public static ObjectDigests ofParts(byte[] hash, int parts) {
        return new ObjectDigests(Optional.empty(), Optional.empty(), Optional.empty(),
                Optional.of(HexFormat.of().formatHex(hash) + "-" + parts));
    }

    public ObjectDigests withSha1(Optional<byte[]> hash) {
        return new ObjectDigests(hash.map(HexFormat.of()::formatHex), sha256, sha512, composite);
    }

    /** Hashes a whole public object. */
    public static ObjectDigests of(byte[] data) {
        return of(Digest.begin("SHA-1").digest(data), Digest.begin("SHA-256").digest(data),
                Digest.begin("SHA-512").digest(data));
    }

    /** Returns the text in lower case if it is a SHA-1, SHA-256 or SHA-512 in hexadecimal digits. */
    public static Optional<String> parseHash(String text) {
        return text.matches("([0-9a-fA-F]{40}|[0-9a-fA-F]{64}|[0-9a-fA-F]{128})")
                ? Optional.of(LowerCase.of(text)) : Optional.empty();
    }

    /** Adds the members Sha1, Sha256 and Sha512, each null if it is unknown. Returns the document. */
    public Document addTo(Document document) {
        return document.with("Sha1", sha1.orElse(null)).with("Sha256", sha256.orElse(null))
                .with("Sha512", sha512.orElse(null));
    }

    /** Returns SHA-1, SHA-256 and SHA-512, one after the other; zeros for {@link #NONE}. */
    public byte[] bytes() {
        return equals(NONE) ? new byte[BYTES]
                : HexFormat.of().parseHex(sha1.orElseThrow() + sha256.orElseThrow() + sha512.orElseThrow());
    }

    /** Reads {@link #bytes}. */
    static ObjectDigests read(ByteBuffer from) {
        ObjectDigests digests = of(next(from, SHA1_BYTES), next(from, SHA256_BYTES), next(from, SHA512_BYTES));
        return Arrays.equals(digests.bytes(), NONE.bytes()) ? NONE : digests;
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
