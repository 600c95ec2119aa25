package apidrive.client.crypto;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * AES-256-GCM with a synthetic nonce, in the manner of SIV (RFC 5297): the nonce is an HMAC of the data. Equal input
 * gives equal output, and different input gets a different nonce without any state. Thread-safe.
 */
final class Sealer {
    static final int KEY_BYTES = 32;
    static final int SALT_BYTES = 32;
    static final byte[] NO_SALT = new byte[SALT_BYTES];
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    /** How much longer the sealed bytes are than the plain ones. */
    static final int OVERHEAD = NONCE_BYTES + TAG_BYTES;
    private static final String HMAC = "HmacSHA256";

    private final SecretKeySpec cipherKey;
    private final byte[] nonceKey;

    /** Derives the keys from a secret. Each {@code purpose} gives unrelated keys. */
    Sealer(byte[] secret, byte[] salt, String purpose) {
        this.cipherKey = new SecretKeySpec(derive(secret, salt, purpose + " cipher"), "AES");
        this.nonceKey = derive(secret, salt, purpose + " nonce");
    }

    /** Returns 32 bytes of HKDF-SHA256 (RFC 5869). */
    static byte[] derive(byte[] secret, byte[] salt, String purpose) {
        return hmac(hmac(salt, secret), ("apidrive 1 " + purpose).getBytes(UTF_8), new byte[] {1});
    }

    /** Returns nonce, ciphertext and tag. {@code context} is authenticated, but is not part of the result. */
    byte[] seal(byte[] context, byte[] plain) {
        byte[] contextLength = ByteBuffer.allocate(Integer.BYTES).putInt(context.length).array();
        byte[] sealed = new byte[plain.length + OVERHEAD];
        System.arraycopy(hmac(nonceKey, contextLength, context, plain), 0, sealed, 0, NONCE_BYTES);
        try {
            cipher(Cipher.ENCRYPT_MODE, sealed, context).doFinal(plain, 0, plain.length, sealed, NONCE_BYTES);
            return sealed;
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
    }

    /** Returns the plain bytes; empty if the key or the context is wrong, or the bytes were changed. */
    Optional<byte[]> open(byte[] context, byte[] sealed) {
        if (sealed.length < OVERHEAD) {
            return Optional.empty();
        }
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, sealed, context)
                    .doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES));
        } catch (AEADBadTagException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
    }

    static IllegalStateException unsupported(GeneralSecurityException cause) {
        return new IllegalStateException("this Java lacks an algorithm that encryption needs: " + cause, cause);
    }

    private Cipher cipher(int mode, byte[] sealed, byte[] context) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, cipherKey, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, Arrays.copyOf(sealed, NONCE_BYTES)));
        cipher.updateAAD(context);
        return cipher;
    }

    private static byte[] hmac(byte[] key, byte[]... parts) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            Arrays.stream(parts).forEach(mac::update);
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw unsupported(e);
        }
    }
}
