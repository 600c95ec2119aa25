package apidrive.api.node;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import apidrive.common.job.SleepingJob;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.connection.DirectoryCopies;
import apidrive.directory.dumps.DumpStatus;

/**
 * Reads how safe the directory is, for the admin page and the metrics. This is a job because both must answer at once,
 * also while the directory hangs. Thread-safe.
 */
public final class DirectoryStatusJob implements SleepingJob {
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);
    private static final Duration MAX_INTERVAL = Duration.ofSeconds(30);
    private static final int PAUSE_FACTOR = 20;  // the job runs at most 5 % of the time

    /** The directory at the moment {@code at}, by the clock of its database. */
    public record Status(Instant at, long epoch, DirectoryCopies copies, DumpStatus dump) {
        /** The age of the oldest change that is in no dump; zero if there is none. */
        public Duration undumpedFor() {
            return dump.changedAt().filter(at::isAfter).map(changed -> Duration.between(changed, at))
                    .orElse(Duration.ZERO);
        }
    }

    private final DirectoryConnection directory;
    private volatile Optional<Status> last = Optional.empty();
    private volatile boolean isCurrent;

    public DirectoryStatusJob(DirectoryConnection directory) {
        this.directory = directory;
    }

    @Override
    public String name() {
        return "directory-status";
    }

    @Override
    public String description() {
        return "Reads the copies and the last dump of the directory, for the overview and the metrics";
    }

    @Override
    public Duration step(Instant now) {
        long begun = System.nanoTime();
        boolean wasRead = false;
        try {
            Optional<Status> status = directory.copies().map(this::read);
            wasRead = status.isPresent();
            last = status.or(() -> last);
        } finally {
            isCurrent = wasRead;
        }
        return MIN_INTERVAL.plusNanos(Math.min(PAUSE_FACTOR * (System.nanoTime() - begun), MAX_INTERVAL.toNanos()));
    }

    /** Returns the status of the last step; empty if that step failed, or the directory is away now. */
    public Optional<Status> current() {
        return isCurrent && directory.isUp() ? last : Optional.empty();
    }

    /** Returns the last status that could be read since the node started, however old it is. */
    public Optional<Status> lastKnown() {
        return last;
    }

    private Status read(DirectoryCopies copies) {
        Database database = directory.database();
        long epoch = directory.identity().epoch();
        DumpStatus dump = DumpStatus.read(database);
        return database.first("SELECT now()", row -> new Status(Instants.instant(row, 1), epoch, copies, dump))
                .orElseThrow();
    }
}
