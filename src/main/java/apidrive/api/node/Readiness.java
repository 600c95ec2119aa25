package apidrive.api.node;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

import apidrive.common.job.SharedRun;
import apidrive.common.sql.SqlFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether a node can serve requests. Answers within two seconds, even if the database accepts connections and
 * then hangs.
 */
public final class Readiness {
    /** The name of the check of the node's own database. */
    public static final String DATABASE = "Database";
    private static final Logger LOG = LoggerFactory.getLogger(Readiness.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long VALID_NANOS = Duration.ofSeconds(1).toNanos();  // so a metrics scrape checks only once

    private final Map<String, BooleanSupplier> checks;
    private final Map<String, Boolean> passed = new ConcurrentHashMap<>();
    private final SharedRun<Boolean> run = new SharedRun<>("apidrive-readiness", this::check, TIMEOUT);
    private Map<String, Boolean> last = Map.of();
    private long lastNanos;

    /** {@code checks} holds the readiness checks by name; each may throw {@link SqlFailure}. */
    public Readiness(Map<String, BooleanSupplier> checks) {
        this.checks = checks;
    }

    /** Returns for each check, in the order given, whether it passed in time. */
    public synchronized Map<String, Boolean> results() {
        if (last.isEmpty() || System.nanoTime() - lastNanos > VALID_NANOS) {
            run.await();
            Map<String, Boolean> results = new LinkedHashMap<>();
            checks.keySet().forEach(name -> results.put(name, passed.getOrDefault(name, false)));
            last = results;
            lastNanos = System.nanoTime();
        }
        return last;
    }

    /** Returns whether every check passed in time. */
    public boolean isReady() {
        return !results().containsValue(false);
    }

    /** Returns whether the node's own database answered in time. */
    public boolean hasDatabase() {
        return results().get(DATABASE);
    }

    private boolean check() {
        passed.clear();
        checks.forEach((name, check) -> passed.put(name, passes(check)));
        return true;
    }

    private static boolean passes(BooleanSupplier check) {
        try {
            return check.getAsBoolean();
        } catch (SqlFailure failure) {
            LOG.debug("check failed", failure);
            return false;
        }
    }
}
