package apidrive.object;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.UnaryOperator;
import javax.crypto.Cipher;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import apidrive.common.wire.BulkInput;
import apidrive.common.wire.Digest;
import com.google.common.hash.Hashing;

/**
 * The key of one private content: AES-256 in counter mode (NIST SP 800-38A §6.5), which preserves the length and
 * allows random access. The counter starts at zero, so a key must never be reused. No MAC is needed, because the root
 * hash in the directory authenticates all stored bytes.
 */
public final class ContentKey {
    static final int BYTES = 32;

    private static final String CIPHER = "AES/CTR/NoPadding";
    private static final int BLOCK = 16;
    private static final int READ_BYTES = 16 * 1024;  // stays in the processor's first cache
    private static final SecureRandom RANDOM = new SecureRandom();

    private final byte[] bytes;

    /** Wraps a 32-byte key. */
    public ContentKey(byte[] bytes) {
        this.bytes = bytes;
    }

    public static ContentKey random() {
        byte[] bytes = new byte[BYTES];
        RANDOM.nextBytes(bytes);
        return new ContentKey(bytes);
    }

    /** Reads {@link #text()}. Throws MALFORMED. */
    public static ContentKey parse(String text) {
        if (!text.matches("[0-9a-f]{64}")) {
            throw MALFORMED.because("a key has 64 hexadecimal digits");
        }
        return new ContentKey(HexFormat.of().parseHex(text));
    }

    public byte[] bytes() {
        return bytes;
    }

    /** The key in hexadecimal digits. */
    public String text() {
        return HexFormat.of().formatHex(bytes);
    }

    /** The SHA-256 of the key, by which a wrong key is detected. */
    public byte[] hash() {
        return Digest.of(bytes).bytes();
    }

    /** Returns a function that decrypts consecutive blocks; the first begins at {@code offset} in the content. */
    public UnaryOperator<byte[]> decryption(long offset) {
        Cipher cipher = cipher(offset);
        return block -> block.length == 0 ? block : cipher.update(block);
    }

    /** Encrypts a stream that begins at {@code offset} in the content. */
    public InputStream encrypt(InputStream in, long offset) {
        Cipher cipher = cipher(offset);
        byte[] plain = new byte[READ_BYTES];  // the cipher would copy bytes that it must overwrite
        return new BulkInput() {
            @Override
            protected int readSome(byte[] into, int at, int length) throws IOException {
                int count = in.read(plain, 0, Math.min(length, plain.length));
                try {
                    return count <= 0 ? count : cipher.update(plain, 0, count, into, at);
                } catch (ShortBufferException e) {
                    throw new IllegalArgumentException("the array has no room for " + length + " bytes", e);
                }
            }
        };
    }

    /** Encrypts a whole content. */
    public byte[] encrypt(byte[] plain) {
        return decryption(0).apply(plain);  // in counter mode, both directions are the same
    }

    /** Encrypts bytes that belong to the content, such as a thumbnail, with a key derived from a random salt. */
    public byte[] encryptSalted(byte[] plain) {
        byte[] salt = random().bytes();
        return ByteBuffer.allocate(BYTES + plain.length).put(salt).put(derive(salt).encrypt(plain)).array();
    }

    /** Decrypts the result of {@link #encryptSalted}. */
    public byte[] decryptSalted(byte[] stored) {
        ContentKey key = derive(Arrays.copyOf(stored, BYTES));
        return key.decryption(0).apply(Arrays.copyOfRange(stored, BYTES, stored.length));
    }

    private ContentKey derive(byte[] salt) {
        return new ContentKey(Hashing.hmacSha256(bytes).hashBytes(salt).asBytes());
    }

    private Cipher cipher(long offset) {
        try {
            Cipher cipher = Cipher.getInstance(CIPHER);
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(bytes, "AES"),
                    new IvParameterSpec(ByteBuffer.allocate(BLOCK).putLong(Long.BYTES, offset / BLOCK).array()));
            cipher.update(new byte[(int) (offset % BLOCK)]);
            return cipher;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Java lacks " + CIPHER, e);
        }
    }
}
