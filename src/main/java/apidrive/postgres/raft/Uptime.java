package apidrive.postgres.raft;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;

/** A clock that a change of the system's time does not move. MicroRaft would take such a change for a timeout. */
final class Uptime {
    private static final long START = System.nanoTime() - Duration.ofDays(1).toNanos();  // so that 0 is long ago
    static final Clock CLOCK =
            ((InstantSource) () -> Instant.EPOCH.plusNanos(System.nanoTime() - START)).withZone(ZoneOffset.UTC);

    private Uptime() {
    }

    static long millis() {
        return CLOCK.millis();
    }
}
