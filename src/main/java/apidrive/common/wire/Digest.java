package apidrive.common.wire;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/** A SHA-256 (FIPS 180-4), 32 bytes. Its array is never changed. */
public final class Digest {
    /** The length of a digest in bytes. */
    public static final int BYTES = 32;
    private static final int BUFFER_BYTES = 65_536;
    private static final int WARM_UP_BYTES = 65_536;
    private static final int WARM_UP_ROUNDS = 2_000;  // takes 0.1 s after JIT compilation, 0.5 s before
    private static final String ONLY_QUICK_COMPILER = "emulated-client";  // HotSpot with -XX:TieredStopAtLevel=1
    private static final AtomicBoolean WARM = new AtomicBoolean();

    private final byte[] bytes;

    private Digest(byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Hashes dummy data for under a second, so that the JIT compiler switches to the processor's SHA instructions.
     * Otherwise SHA-256 is first used by database logins, whose inputs are too small to trigger the switch, and under
     * load it may then take minutes. Until then, hashing a chunk is ten times slower. Runs only once per process,
     * and not in a JVM without the optimizing compiler, which never switches.
     */
    public static void warmUp() {
        if (WARM.getAndSet(true) || System.getProperty("java.vm.info", "").contains(ONLY_QUICK_COMPILER)) {
            return;
        }
        byte[] data = new byte[WARM_UP_BYTES];
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            of(data);
        }
    }

    /** The digest of {@code data}. */
    public static Digest of(byte[] data) {
        return of(data, 0, data.length);
    }

    /** The digest of {@code length} bytes of {@code data} from {@code offset}. */
    public static Digest of(byte[] data, int offset, int length) {
        MessageDigest sha256 = begin("SHA-256");
        sha256.update(data, offset, length);
        return new Digest(sha256.digest());
    }

    /** Hashes the UTF-8 bytes of a text. */
    public static Digest ofText(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Hashes a file without holding all its bytes in memory. */
    public static Digest ofFile(Path file) throws IOException {
        MessageDigest sha256 = begin("SHA-256");
        try (InputStream in = Files.newInputStream(file)) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                sha256.update(buffer, 0, read);
            }
        }
        return new Digest(sha256.digest());
    }

    /** Starts a hash with an algorithm that every Java platform has, such as SHA-256 or MD5. */
    public static MessageDigest begin(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Java lacks " + algorithm, e);
        }
    }

    /** Copies an already computed digest of exactly 32 bytes. */
    public static Digest ofBytes(byte[] bytes) {
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a SHA-256 has 32 bytes, not " + bytes.length);
        }
        return new Digest(bytes.clone());
    }

    /** Returns the bytes of these digests, one after the other. */
    public static byte[] join(List<Digest> digests) {
        ByteBuffer all = ByteBuffer.allocate(digests.size() * BYTES);
        digests.forEach(digest -> all.put(digest.bytes));
        return all.array();
    }

    /** Reads the result of {@link #join}. */
    public static List<Digest> split(byte[] joined) {
        return IntStream.range(0, joined.length / BYTES)
                .mapToObj(i -> new Digest(Arrays.copyOfRange(joined, i * BYTES, (i + 1) * BYTES))).toList();
    }

    /** Parses 64 hexadecimal digits in any case; empty for any other text. */
    public static Optional<Digest> parse(String hex) {
        if (hex.length() != 2 * BYTES || !hex.chars().allMatch(HexFormat::isHexDigit)) {
            return Optional.empty();
        }
        return Optional.of(new Digest(HexFormat.of().parseHex(hex)));
    }

    /** The 32 bytes, a copy. */
    public byte[] bytes() {
        return bytes.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Digest digest && Arrays.equals(bytes, digest.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** 64 lower-case hexadecimal digits, as sha256sum prints them. */
    @Override
    public String toString() {
        return HexFormat.of().formatHex(bytes);
    }
}
