package apidrive.common.wire;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** Runs a check every ten seconds while bytes arrive, however few. The read throws what the check throws. */
public final class PeriodicCheckStream extends BulkFilter {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final InstantSource clock;
    private final Runnable check;
    private Instant checkedAt;

    public PeriodicCheckStream(InputStream in, InstantSource clock, Runnable check) {
        super(in);
        this.clock = clock;
        this.check = check;
        this.checkedAt = clock.instant();
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        int read = in.read(into, offset, length);
        if (clock.instant().isAfter(checkedAt.plus(INTERVAL))) {
            check.run();
            checkedAt = clock.instant();
        }
        return read;
    }
}
