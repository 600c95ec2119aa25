package apidrive.postgres.failover;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import apidrive.common.health.Check;
import apidrive.common.health.Result;
import apidrive.postgres.database.DirectoryLocation;
import apidrive.postgres.embedded.PageScanJob;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The health check of the directory's pages, wherever the directory is. Thread-safe. */
public final class DirectoryPages {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryPages.class);

    private final DirectoryLocation location;
    private final ReplicatedDirectory group;
    private final PageScanJob scan;
    private final AtomicBoolean isCritical = new AtomicBoolean();
    private volatile Optional<String> externalDamage = Optional.empty();

    public DirectoryPages(DirectoryLocation location, ReplicatedDirectory group, PageScanJob scan) {
        this.location = location;
        this.group = group;
        this.scan = scan;
    }

    /** Reacts to a damaged page that a statement of this node has met. Never waits for another node. */
    public void recordDamage(String cause) {
        if (isLone() || location.group().isPresent()) {
            group.reportDamage(cause);
        } else {
            externalDamage = Optional.of(cause);
        }
    }

    /** Also logs a result that has become critical, because the damage may keep administrators from signing in. */
    public Check check(PageReport report) {
        Check check = describe(report).olderBy(scan.age());
        boolean wasCritical = isCritical.getAndSet(check.result() == Result.CRITICAL);
        if (check.result() == Result.CRITICAL && !wasCritical) {
            LOG.error("{}. {}", check.reason(), check.advice());
        }
        return check;
    }

    private Check describe(PageReport report) {
        if (isLone()) {
            return report.ofLone(scan.pages(), scan.failure());
        }
        if (location.group().isPresent()) {
            return group.view().map(view -> report.ofGroup(view, scan.failure())).orElseGet(() -> Check.unknown(
                    "This server has not heard from the servers of the directory", "Check that they run."));
        }
        return externalDamage.map(cause -> Check.critical("The database of the directory has a damaged page",
                "Ask its DBA to repair it or to fail over, and then restart this server. PostgreSQL said: " + cause))
                .orElse(Check.ok("This server uses no embedded directory, so it has no pages to verify"));
    }

    private boolean isLone() {
        return location.isHere() && !location.isInDatabaseOfAnyNode();
    }
}
