package apidrive.common.job;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Waits for futures. */
public final class Futures {
    private Futures() {
    }

    /** Returns the failure itself, without the CompletionException that a dependent stage wraps it in. */
    public static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** Returns the exception to rethrow for a failed future: its cause, wrapped only if that is not unchecked. */
    public static RuntimeException cause(ExecutionException failure) {
        return failure.getCause() instanceof RuntimeException cause ? cause
                : new CompletionException(failure.getCause());
    }

    /** Returns the result, or throws the exception that the future failed with, unwrapped. */
    public static <T> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }
}
