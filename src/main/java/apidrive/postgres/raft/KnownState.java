package apidrive.postgres.raft;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** The newest committed state that this process has seen, and when it last saw a majority work. Thread-safe. */
final class KnownState {
    private final Runnable onChange;
    private final AtomicLong majorityTime = new AtomicLong(Uptime.millis());
    private Committed newest = new Committed(0, Revision.NONE, List.of(), false);
    /** Null until a leader has answered: before that, {@code newest} may be older than what others have acted on. */
    private volatile Committed current;

    KnownState(Runnable onChange) {
        this.onChange = onChange;
    }

    Optional<Committed> current() {
        return Optional.ofNullable(current);
    }

    /** Notes a state that the local Raft node has applied. */
    void applied(Committed state) {
        update(state, false);
    }

    /** Notes the answer to a linearizable operation that began at {@code sentAt}, by {@link Uptime}. */
    void confirmed(Committed state, long sentAt) {
        sinceMajority(sentAt);
        update(state, true);
    }

    /** Notes that a majority worked at {@code time}, and returns the time since the latest such moment. */
    Duration sinceMajority(long time) {
        long latest = majorityTime.accumulateAndGet(time, Math::max);
        return Duration.ofMillis(Uptime.millis() - latest);
    }

    private void update(Committed state, boolean isConfirmed) {
        if (replace(state, isConfirmed)) {
            onChange.run();
        }
    }

    private synchronized boolean replace(Committed state, boolean isConfirmed) {
        Committed before = current;
        if (state.index() > newest.index()) {
            newest = state;
        }
        if (before == null && !isConfirmed) {
            return false;
        }
        current = newest;
        return before == null || before.revision().version() != newest.revision().version()
                || !before.voters().equals(newest.voters());
    }
}
