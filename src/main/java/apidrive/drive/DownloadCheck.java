package apidrive.drive;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.FilePath;
import apidrive.directory.listing.Listing;
import apidrive.directory.right.Caller;

/**
 * Ends a running download when a password reset has taken the caller's right. It checks the right only after a reset,
 * so that an ordinary download outlasts the expiry of its link and the renaming of its file. Not thread-safe.
 */
final class DownloadCheck implements Runnable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Listing listing;
    private final BooleanSupplier isDirectoryUp;
    private final InstantSource clock;
    private final FilePath path;
    private final Caller caller;
    private final Instant start;
    private Instant due;

    DownloadCheck(Listing listing, BooleanSupplier isDirectoryUp, InstantSource clock, FilePath path, Caller caller) {
        this.listing = listing;
        this.isDirectoryUp = isDirectoryUp;
        this.clock = clock;
        this.path = path;
        this.caller = caller;
        this.start = clock.instant();
        this.due = start.plus(INTERVAL);
    }

    /** Throws FORBIDDEN if the download must end. Asks the directory at most once a second. */
    @Override
    public void run() {
        Instant now = clock.instant();
        if (now.isAfter(due) && isLost(now)) {
            throw FORBIDDEN.because("a password reset has ended your access to this file");
        }
    }

    /** A download needs no directory, so it goes on while the directory is busy or away. */
    private boolean isLost(Instant now) {
        due = now.plus(INTERVAL);
        try {
            return isDirectoryUp.getAsBoolean()
                    && listing.isLostAfterReset(path, caller, Duration.between(start, now));
        } catch (SqlFailure | ProblemException e) {
            return false;
        }
    }
}
