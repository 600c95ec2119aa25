package apidrive.common.job;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Background work, done one step at a time. A step is short and never sleeps. If it throws, it is retried. */
public interface Job {
    /** A short name in lower case, for logs and metrics. */
    String name();

    /** The purpose of the job, in one sentence for administrators. */
    String description();

    /** Does a limited amount of work; returns how long to wait before the next step, zero if there is more to do. */
    Duration step(Instant now);

    /** Whether the wait after the last step, unless it is zero, may be prolonged while the node is idle. */
    default boolean maySleep() {
        return false;
    }

    /** Returns the progress as of a recent step; empty if the job is idle or the total is unknown. */
    default Optional<Progress> progress() {
        return Optional.empty();
    }
}
