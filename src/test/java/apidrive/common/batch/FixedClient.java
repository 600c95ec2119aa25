package apidrive.common.batch;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

import apidrive.common.problem.ProblemException;

/** A client without a connection. Cancelling it adds its address to {@code cancelled}. */
public record FixedClient(String address, String credential, Duration lag, Set<String> cancelled,
        QueueState queueState) implements Client {
    public FixedClient(String address, String credential, Duration lag, Set<String> cancelled) {
        this(address, credential, lag, cancelled, new QueueState());
    }

    public FixedClient(String address, String credential) {
        this(address, credential, Duration.ZERO, new HashSet<>());
    }

    /** Runs work as a request of this client. */
    public <T> T serve(Supplier<T> work) {
        CURRENT.set(this);
        try {
            return work.get();
        } finally {
            CURRENT.remove();
        }
    }

    @Override
    public void endTurn() {
        // it has no other requests
    }

    @Override
    public void notePermit() {
        // its memory is not counted
    }

    @Override
    public Duration maxWait() {
        return Duration.ofHours(1);
    }

    @Override
    public boolean isGone() {
        return isCancelled();
    }

    @Override
    public boolean isCancelled() {
        return cancelled.contains(address);
    }

    @Override
    public void cancel(ProblemException reason) {
        cancelled.add(address);
    }
}
