package apidrive.directory.files.change;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * The times of one transaction.
 *
 * @param now       when it got the lock of its space; its rows have this time
 * @param releaseAt when the pins of the contents that it deletes are released
 */
record ChangeTime(InstantSource clock, Instant now, Instant releaseAt) {
    static ChangeTime start(InstantSource clock, Duration restoreWindow) {
        Instant now = clock.instant();
        return new ChangeTime(clock, now, now.plus(restoreWindow));
    }
}
