package apidrive.http.connection;

import static apidrive.common.problem.Problem.REQUEST_TIMEOUT;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import apidrive.common.problem.ProblemException;

/** The state of an {@link Exchange}, and how long it may stay there. Guarded by the lock of that exchange. */
final class ExchangeProgress {
    private static final Duration LINGER_TIME = Duration.ofSeconds(30);  // nginx's lingering_time
    private static final Duration LINGER_PAUSE = Duration.ofSeconds(5);  // nginx's lingering_timeout

    /** In this order, but a state can be skipped. While LINGERING, the rest of an unwanted body is discarded. */
    enum State { RECEIVING, QUEUED, RUNNING, SENDING, LINGERING, DONE }

    private final CompletableFuture<Void> routeSkipped = new CompletableFuture<>();
    private State state = State.RECEIVING;
    private long sinceNanos;

    State state() {
        return state;
    }

    boolean is(State other) {
        return state == other;
    }

    void enter(State next) {
        if (state == State.QUEUED && next != State.RUNNING) {
            routeSkipped.complete(null);
        }
        state = next;
        sinceNanos = System.nanoTime();
    }

    /** Completes if the exchange leaves the queue without running its route. Needs no lock. */
    CompletableFuture<Void> routeSkipped() {
        return routeSkipped;
    }

    /** Returns the reason to cancel the exchange, if there is one. Its client has been silent for {@code pause}. */
    Optional<ProblemException> overdue(Duration allowedPause, Duration pause) {
        boolean isLingering = state == State.LINGERING;
        Duration maxPause = isLingering ? LINGER_PAUSE : allowedPause;
        if (pause.compareTo(maxPause) > 0 || isLingering && isInStateLongerThan(LINGER_TIME)) {
            return Optional.of(REQUEST_TIMEOUT.because("the client paused for over " + maxPause.toSeconds() + " s"));
        }
        return Optional.empty();
    }

    private boolean isInStateLongerThan(Duration limit) {
        return System.nanoTime() - sinceNanos > limit.toNanos();
    }
}
