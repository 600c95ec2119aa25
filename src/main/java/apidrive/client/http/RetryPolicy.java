package apidrive.client.http;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;

/** Retries a busy, failing or unreachable server with exponential back-off. Times out if there is no progress. */
public final class RetryPolicy {
    private static final Duration MIN_PAUSE = Duration.ofMillis(250);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(15);

    private final Duration retryTimeout;
    private long lastProgress = System.nanoTime();
    private Duration pause = MIN_PAUSE;

    /** Gives up after {@code retryTimeout} without progress. */
    public RetryPolicy(Duration retryTimeout) {
        this.retryTimeout = retryTimeout;
    }

    /**
     * Repeats a request until it succeeds or fails permanently, and returns that answer. {@code server} is used only
     * in error messages.
     */
    public ServerResponse send(ServerUrl server, Supplier<CompletableFuture<ServerResponse>> exchange)
            throws InterruptedException {
        while (true) {
            RequestFailure failure;
            try {
                ServerResponse answer = exchange.get().get();
                failure = RequestFailure.of(answer);
                if (answer.isSuccess() || !isTransient(failure)) {
                    return answer;
                }
            } catch (ExecutionException e) {
                failure = RequestFailure.of(e.getCause());
            }
            pause(server, failure);
        }
    }

    /** Restarts the timeout and the back-off after progress. */
    public void reset() {
        lastProgress = System.nanoTime();
        pause = MIN_PAUSE;
    }

    /** Waits before the next attempt. Throws a {@link CommandFailure} if the failure is permanent or time is up. */
    public void pause(ServerUrl server, RequestFailure failure) throws InterruptedException {
        Duration wait = failure.retryAfter().filter(delay -> delay.compareTo(pause) > 0).orElse(pause);
        if (!isTransient(failure) || System.nanoTime() - lastProgress + wait.toNanos() > retryTimeout.toNanos()) {
            throw new CommandFailure(isTransient(failure) ? ExitCode.INCOMPLETE : ExitCode.FAILED,
                    failure.messageFor(server));
        }
        Thread.sleep(wait);
        pause = pause.multipliedBy(2).compareTo(MAX_PAUSE) < 0 ? pause.multipliedBy(2) : MAX_PAUSE;
    }

    /** Whether the same request may succeed later. */
    public static boolean isTransient(RequestFailure failure) {
        return switch (failure.kind()) {
            case BUSY, CHUNK_UNAVAILABLE, SERVER_ERROR, UNREACHABLE -> true;
            default -> false;
        };
    }
}
