package apidrive.client.crypto;

import java.security.GeneralSecurityException;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** What a person types to open the private key: the encryption password, or the recovery key. */
@FunctionalInterface
interface UnlockSecret {
    /** What OWASP recommends for PBKDF2-HMAC-SHA256. Browsers have no memory-hard function. */
    int ITERATIONS = 600_000;
    int RECOVERY_KEY_BYTES = 16;

    Sealer sealer(byte[] salt);

    static UnlockSecret ofPassword(String password) {
        char[] normalized = Normalizer.normalize(password, Normalizer.Form.NFC).toCharArray();
        return salt -> {
            try {
                return new Sealer(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(
                        new PBEKeySpec(normalized, salt, ITERATIONS, Sealer.KEY_BYTES * Byte.SIZE)).getEncoded(),
                        salt, "password");
            } catch (GeneralSecurityException e) {
                throw Sealer.unsupported(e);
            }
        };
    }

    /** Ignores case, spaces and hyphens; empty if the text is not a recovery key. */
    static Optional<UnlockSecret> ofRecoveryKey(String text) {
        String digits = text.toUpperCase(Locale.ROOT).replaceAll("[\\s-]", "").replaceFirst("^RK", "");
        return digits.matches("[0-9A-F]{" + 2 * RECOVERY_KEY_BYTES + "}")
                ? Optional.of(salt -> new Sealer(HexFormat.of().parseHex(digits), salt, "recovery"))
                : Optional.empty();
    }

    /** Returns a random key as people see it: {@code RK-0123-4567-…}. */
    static String newRecoveryKey() {
        return "RK" + HexFormat.of().withUpperCase().formatHex(Bytes.random(RECOVERY_KEY_BYTES))
                .replaceAll(".{4}", "-$0");
    }
}
