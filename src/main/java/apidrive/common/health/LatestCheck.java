package apidrive.common.health;

import java.time.Duration;
import java.util.Objects;
import java.util.function.LongSupplier;

import apidrive.common.job.Activity;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.Phrases;

/**
 * The last result of a check that runs in the background. It is unknown before the first run, after a run that has
 * failed, and when the next run is overdue. Ages come from a monotonic clock. Thread-safe.
 */
public final class LatestCheck {
    /** A run is overdue after twice its interval and this time, which is longer than a sleep or a statement. */
    static final Duration GRACE = Activity.SLEEP.plusSeconds(30);
    private static final String ADVICE = "If this lasts, look at the jobs and the log of the server.";

    private record Run(Check check, long nanos, Duration maxAge) {
    }

    private final Topic topic;
    private final LongSupplier nanoTime;
    private volatile Run last;

    public LatestCheck(Topic topic) {
        this(topic, System::nanoTime);
    }

    LatestCheck(Topic topic, LongSupplier nanoTime) {
        this.topic = topic;
        this.nanoTime = nanoTime;
        this.last = new Run(unknown(topic, "has not run yet", ADVICE), nanoTime.getAsLong(), GRACE);
    }

    /** Returns the result of a check that has thrown {@code failure}. */
    static Check failed(Topic topic, RuntimeException failure) {
        String cause = failure instanceof ProblemException problem ? problem.detail() : failure.getMessage();
        return unknown(topic, "has failed",
                Phrases.sentence(Objects.requireNonNullElse(cause, failure.toString())) + " " + ADVICE);
    }

    /** Records a result; {@code interval} is the time until the next run. */
    public void set(Check check, Duration interval) {
        last = new Run(check, nanoTime.getAsLong(), interval.multipliedBy(2).plus(GRACE));
    }

    public void fail(RuntimeException failure) {
        set(failed(topic, failure), Duration.ZERO);
    }

    public Check get() {
        Run run = last;
        Duration age = Duration.ofNanos(nanoTime.getAsLong() - run.nanos());
        Check check = age.compareTo(run.maxAge()) <= 0 ? run.check()
                : unknown(topic, "has had no result for " + Phrases.span(age), ADVICE);
        return check.olderBy(age);
    }

    private static Check unknown(Topic topic, String state, String advice) {
        return Check.unknown("The check of " + topic.subject() + " " + state, advice);
    }
}
