package apidrive.cluster.membership.swim;

/**
 * The time for which this process has been running, excluding pauses. A backward step of the clock is ignored, and a
 * forward step counts as at most one period: peers must not be suspected because a paused process did not read their
 * answers.
 */
final class MonotonicTime {
    private final long maxStep;
    private long last;
    private long elapsed;

    MonotonicTime(long nanos, long maxStep) {
        this.last = nanos;
        this.maxStep = maxStep;
    }

    long now() {
        return elapsed;
    }

    long advance(long nanos) {
        long step = nanos - last;
        last = nanos;
        elapsed += Math.max(0, Math.min(step, maxStep));
        return elapsed;
    }
}
