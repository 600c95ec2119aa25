package apidrive.http;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import apidrive.common.name.Printable;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.base.Throwables;
import org.slf4j.Logger;

/**
 * Logs the unexpected failures of requests. Each gets a line, but equal ones share a stack trace for a minute.
 * Otherwise a client that has found a bug could write kilobytes to the log with each short request. Thread-safe.
 */
public final class FailureLog {
    private static final int MAX_PLACES = 1_000;
    private static final int COMPARED_FRAMES = 12;
    private static final Cache<List<Object>, Boolean> LOGGED = Caffeine.newBuilder().maximumSize(MAX_PLACES)
            .expireAfterWrite(Duration.ofMinutes(1)).executor(Runnable::run).build();

    private FailureLog() {
    }

    public static void error(Logger log, String message, Throwable failure) {
        List<Object> place = List.of(failure.getClass(),
                Arrays.stream(failure.getStackTrace()).limit(COMPARED_FRAMES).toList());
        if (LOGGED.asMap().putIfAbsent(place, true) == null) {
            log.error(message, printable(failure));
        } else {
            log.error("{} repeated={}", message, failure.getClass().getName());
        }
    }

    /** A message may quote a name, whose line breaks would forge lines of the log. */
    private static Throwable printable(Throwable failure) {
        if (Throwables.getCausalChain(failure).stream().map(Throwable::toString)
                .allMatch(text -> Printable.of(text).equals(text))) {
            return failure;
        }
        Throwable copy = new Throwable(Printable.of(failure.toString()),
                failure.getCause() == null ? null : printable(failure.getCause()));
        copy.setStackTrace(failure.getStackTrace());
        return copy;
    }
}
