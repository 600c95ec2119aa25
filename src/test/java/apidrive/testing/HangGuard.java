package apidrive.testing;

import java.time.Duration;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Limits every {@code await()}, so that a condition that never holds fails with its last assertion. JUnit registers
 * this extension for all tests; {@code junit-platform.properties} has the limit for a whole test.
 */
public final class HangGuard implements BeforeAllCallback {
    /** Far longer than any wait takes on a busy machine. Tests also pass it to calls that require a timeout. */
    public static final Duration MAX_WAIT = Duration.ofMinutes(3);

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(MAX_WAIT);
    }
}
