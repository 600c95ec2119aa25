package apidrive.postgres.embedded;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;

import apidrive.common.job.Job;
import apidrive.common.sql.SqlFailure;
import apidrive.postgres.failover.rules.Pages;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies this machine's copy of the embedded directory, whether it is alone, a primary or a standby: after each
 * start of its PostgreSQL, and then regularly. A result holds until the next pass or start. Thread-safe.
 */
public final class PageScanJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(PageScanJob.class);
    private static final Duration STEP_PAUSE = Duration.ofSeconds(1);
    private static final Duration MIN_INTERVAL = Duration.ofMinutes(10);  // between two passes
    private static final int PAUSE_FACTOR = 20;  // passes take at most 5 % of the time
    private static final int VALID_INTERVALS = 2;  // then the next pass is overdue
    private static final int TIMEOUT_SECONDS = 15;

    /** What was found in one run of the server, and when by the monotonic clock. */
    private record Finding(ServerRun run, boolean isDamaged, long nanos) {
    }

    private record Pass(ServerRun run, PageScan scan, long startNanos) {
    }

    private final Path folder;
    private final LongSupplier nanos;
    private volatile Optional<Finding> last = Optional.empty();
    private volatile Optional<String> failure = Optional.empty();
    private volatile Duration interval = MIN_INTERVAL;
    private Optional<Pass> pass = Optional.empty();

    /** {@code home} is the node's folder, which need not have a copy. {@code nanos} is a monotonic clock. */
    public PageScanJob(Path home, LongSupplier nanos) {
        this.folder = EmbeddedDirectory.folder(home);
        this.nanos = nanos;
    }

    @Override
    public String name() {
        return "directory-pages";
    }

    @Override
    public String description() {
        return "Verifies the checksums of this server's copy of the embedded directory";
    }

    @Override
    public Duration step(Instant now) {
        if (current().filter(finding -> isYoungerThan(interval, finding)).isEmpty()) {
            ServerRun.in(folder).ifPresent(this::scan);
        }
        return STEP_PAUSE;
    }

    /** Returns what is known about the copy that runs now. Reads one small file. */
    public Pages pages() {
        Optional<Finding> known = current();
        if (known.filter(Finding::isDamaged).isPresent()) {
            return Pages.DAMAGED;
        }
        return known.filter(finding -> isYoungerThan(interval.multipliedBy(VALID_INTERVALS), finding)).isPresent()
                ? Pages.VERIFIED : Pages.UNVERIFIED;
    }

    /** Returns the age of that knowledge; zero if there is none. */
    public Duration age() {
        return current().map(finding -> Duration.ofNanos(nanos.getAsLong() - finding.nanos())).orElse(Duration.ZERO);
    }

    /** Returns why the last step could not read the pages; empty if it could. */
    public Optional<String> failure() {
        return failure;
    }

    /** Records that another statement has met a damaged page in the copy that runs now. */
    public void recordDamage(String cause) {
        ServerRun.in(folder).ifPresent(run -> recordDamage(run, cause));
    }

    private void scan(ServerRun run) {
        try (Connection server = run.connect(TIMEOUT_SECONDS)) {
            PageScan.prepare(server);  // in each step, because a standby may be promoted during a pass
            if (pass.filter(begun -> begun.run().equals(run)).isEmpty()) {
                pass = Optional.of(new Pass(run, new PageScan(server), nanos.getAsLong()));
            }
            pass.get().scan().step(server);
            failure = Optional.empty();
            pass.filter(begun -> begun.scan().isDone()).ifPresent(this::finish);
        } catch (SQLException e) {
            String cause = new SqlFailure(e).getMessage();
            if (PageScan.isDamage(e)) {
                pass = Optional.empty();
                recordDamage(run, cause);
            } else {
                failure = Optional.of(cause);  // not thrown: a server that starts or stops must cause no back-off
            }
        }
    }

    /** A pass does not refute damage that a statement has met since it began. */
    private synchronized void finish(Pass done) {
        long end = nanos.getAsLong();
        pass = Optional.empty();
        interval = Duration.ofNanos(Math.max(MIN_INTERVAL.toNanos(), PAUSE_FACTOR * (end - done.startNanos())));
        if (last.filter(finding -> finding.nanos() - done.startNanos() > 0).isEmpty()) {
            last = Optional.of(new Finding(done.run(), false, end));
        }
    }

    private synchronized void recordDamage(ServerRun run, String cause) {
        if (pages() != Pages.DAMAGED) {
            LOG.error("This node's copy of the directory has a damaged page. Check its disk. cause={}", cause);
        }
        last = Optional.of(new Finding(run, true, nanos.getAsLong()));
    }

    private Optional<Finding> current() {
        return last.filter(finding -> ServerRun.in(folder).equals(Optional.of(finding.run())));
    }

    private boolean isYoungerThan(Duration age, Finding finding) {
        return nanos.getAsLong() - finding.nanos() < age.toNanos();
    }
}
