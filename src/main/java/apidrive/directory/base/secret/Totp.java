package apidrive.directory.base.secret;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.security.InvalidKeyException;
import java.time.Instant;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import javax.crypto.spec.SecretKeySpec;

import com.eatthepath.otp.HmacOneTimePasswordGenerator;
import org.bouncycastle.util.encoders.Base32;

/**
 * The key of an authenticator app, whose codes have six digits and change every 30 seconds (RFC 6238).
 *
 * @param secret in base32, as people type it into the app
 */
public record Totp(String secret) {
    private static final int KEY_BYTES = 20;  // RFC 4226 §4
    private static final int STEP_SECONDS = 30;
    private static final int DRIFT = 1;  // steps by which the phone's clock, or the typing, may be off

    public static Totp random() {
        return new Totp(Secret.randomBase32(KEY_BYTES));
    }

    /** Whether the text looks like a code of an app, as opposed to a recovery code. */
    public static boolean isCode(String text) {
        return text.matches("[0-9]{6}");
    }

    /** Returns the code that the app shows at this time. */
    public String code(Instant time) {
        return code(step(time));
    }

    /** Returns the time step of this code; empty if it is wrong at {@code now}. */
    public OptionalLong stepOf(String code, Instant now) {
        return LongStream.rangeClosed(step(now) - DRIFT, step(now) + DRIFT)
                .filter(step -> Secret.areEqual(code(step), code)).max();
    }

    /** Returns the URI that apps read from a QR code. They show {@code issuer} and {@code account} with the code. */
    public String uri(String issuer, String account) {
        return "otpauth://totp/%1$s:%2$s?secret=%3$s&issuer=%1$s".formatted(encode(issuer), encode(account), secret);
    }

    @Override
    public String toString() {
        return "Totp[secret=(not shown)]";
    }

    private String code(long step) {
        HmacOneTimePasswordGenerator generator = new HmacOneTimePasswordGenerator();
        SecretKeySpec key = new SecretKeySpec(Base32.decode(secret.getBytes(US_ASCII)), generator.getAlgorithm());
        try {
            return generator.generateOneTimePasswordString(key, step, Locale.ROOT);
        } catch (InvalidKeyException e) {
            throw new IllegalStateException("HMAC accepts every key", e);
        }
    }

    private static long step(Instant time) {
        return time.getEpochSecond() / STEP_SECONDS;
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
