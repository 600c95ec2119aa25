package apidrive.legacy.hifadhi;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Collectors;

/** The latest requests, in memory. Lines have no query, because it may contain a signature. Thread-safe. */
final class RequestLog {
    static final int MAX_LINES = 10_000;

    private final Deque<String> lines = new ArrayDeque<>();
    private final InstantSource clock;

    RequestLog(InstantSource clock) {
        this.clock = clock;
    }

    synchronized void add(String method, String path, int status) {
        if (lines.size() == MAX_LINES) {
            lines.removeFirst();
        }
        lines.addLast("\n%.20s\t%.400s\t%s\tStream\t%s".formatted(method,
                Answers.escape(path).replaceAll("\\p{Cc}", "?"), status, Answers.stamp(clock.instant())));
    }

    /** Returns the last {@code count} lines, each after a line break. */
    synchronized String last(int count) {
        return lines.stream().skip(Math.max(0, lines.size() - count)).collect(Collectors.joining());
    }

    synchronized void clear() {
        lines.clear();
    }
}
