package apidrive.client.http;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.Candidates.Candidate;
import apidrive.common.wire.Durations;

/**
 * Sends a query to one server after another until one gives a valid answer. If a server is slow, sends the query to a
 * second one in parallel. The first valid answer wins, and the other requests are cancelled.
 */
public final class HedgedRequest<T> {
    private static final Duration UNKNOWN_LATENCY = Duration.ofMillis(500);
    private static final Duration MIN_HEDGE_DELAY = Duration.ofMillis(50);
    private static final Duration MAX_HEDGE_DELAY = Duration.ofSeconds(5);
    private static final int HEDGE_FACTOR = 2;  // times the expected latency of the next server
    private static final Duration SHORT_WAIT = Duration.ofSeconds(1);  // too short to be worth the fallback

    private record Attempt(Candidate candidate, long startNanos, CompletableFuture<ServerResponse> answer) {
    }

    private final Http http;
    private final Query<T> query;
    private final Candidates candidates;
    private final List<Attempt> inFlight = new ArrayList<>();
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private Supplier<CompletableFuture<T>> fallback;  // null if there is none, or after its one use
    private boolean isFallbackRunning;
    private boolean waits = true;
    private boolean hasReportedWait;

    public HedgedRequest(Http http, Query<T> query, Candidates candidates) {
        this.http = http;
        this.query = query;
        this.candidates = candidates;
    }

    /** Sets a fallback that is tried once before a long wait for a candidate. */
    public HedgedRequest<T> withFallback(Supplier<CompletableFuture<T>> alternative) {
        fallback = alternative;
        return this;
    }

    /** Makes the request fail instead of waiting if no candidate is usable now. */
    public HedgedRequest<T> withoutWaiting() {
        waits = false;
        return this;
    }

    /** Starts the request. If no server gives a valid answer, the future fails with a {@link CommandFailure}. */
    public CompletableFuture<T> start() {
        advance();
        return result;
    }

    /** Starts an attempt if none is in flight. Without a usable candidate, falls back, waits or fails. */
    private void advance() {
        Attempt started = null;
        String failure = null;
        Supplier<CompletableFuture<T>> alternative = null;
        synchronized (this) {
            if (result.isDone() || !inFlight.isEmpty() || isFallbackRunning) {
                return;
            }
            long now = System.nanoTime();
            Optional<Candidate> candidate = candidates.pick(now);
            if (candidate.isPresent()) {
                started = begin(candidate.get(), now);
            } else {
                OptionalLong next = waits ? candidates.nextAt(now) : OptionalLong.empty();
                boolean isLong = next.isPresent() && next.getAsLong() - now > SHORT_WAIT.toNanos();
                if (isLong && fallback != null) {
                    alternative = fallback;
                    fallback = null;
                    isFallbackRunning = true;
                } else if (next.isPresent()) {
                    hasReportedWait = hasReportedWait || candidates.reportIfUnavailable(query.describe()
                            + " is temporarily unavailable, waiting");
                    http.after(Duration.ofNanos(Math.max(1, next.getAsLong() - now)), this::advance);
                } else {
                    failure = candidates.describeErrors();
                }
            }
        }
        if (started != null) {
            watch(started);
        } else if (alternative != null) {
            alternative.get().whenComplete(this::onFallbackResult);
        } else if (failure != null) {
            result.completeExceptionally(new CommandFailure(ExitCode.INCOMPLETE,
                    query.describe() + " failed on all servers: " + failure));
        }
    }

    private void onFallbackResult(T value, Throwable failure) {
        synchronized (this) {
            isFallbackRunning = false;
        }
        if (failure == null) {
            result.complete(value);
        } else {
            advance();
        }
    }

    private Attempt begin(Candidate candidate, long now) {
        Attempt attempt = new Attempt(candidate, now, query.send(candidate));
        inFlight.add(attempt);
        return attempt;
    }

    /** Sets the hedge timer and the callback. Call it outside the lock, because the callback may run at once. */
    private void watch(Attempt attempt) {
        Optional<Duration> other;
        synchronized (this) {
            other = candidates.fastestWaiting(UNKNOWN_LATENCY);
        }
        other.ifPresent(expected -> {
            Duration delay = Durations.clamp(expected.multipliedBy(HEDGE_FACTOR), MIN_HEDGE_DELAY, MAX_HEDGE_DELAY);
            var hedgeTimer = http.after(delay, () -> hedge(attempt));
            attempt.answer().whenComplete((answer, failure) -> hedgeTimer.cancel(false));
        });
        attempt.answer().whenComplete((answer, failure) -> onResponse(attempt, answer, failure));
    }

    private void hedge(Attempt slow) {
        Attempt started = null;
        synchronized (this) {
            long now = System.nanoTime();
            if (!result.isDone() && inFlight.contains(slow)) {
                started = candidates.pick(now).map(candidate -> begin(candidate, now)).orElse(null);
            }
        }
        if (started != null) {
            watch(started);
        }
    }

    private void onResponse(Attempt attempt, ServerResponse answer, Throwable failure) {
        QueryResult<T> parsed = failure != null ? QueryResult.none(RequestFailure.of(failure)) : read(answer);
        List<Attempt> losers = List.of();
        synchronized (this) {
            candidates.release(attempt.candidate());
            inFlight.remove(attempt);
            if (result.isDone()) {
                return;
            }
            long now = System.nanoTime();
            if (!parsed.isSuccess()) {
                candidates.recordFailure(attempt.candidate(), parsed.failure(), attempt.startNanos(), now);
            } else {
                attempt.candidate().server().recordSuccess(attempt.startNanos(), now);
                losers = List.copyOf(inFlight);
                losers.stream().filter(loser -> loser.startNanos() - attempt.startNanos() < 0)
                        .forEach(loser -> loser.candidate().server().recordSlow(now));
            }
        }
        if (!parsed.isSuccess()) {
            advance();
        } else {
            result.complete(parsed.value());
            losers.forEach(loser -> loser.answer().cancel(true));
        }
    }

    /** Parses an answer. Never throws, because the result would then never complete. */
    private QueryResult<T> read(ServerResponse answer) {
        try {
            return query.read(answer);
        } catch (RuntimeException e) {
            return QueryResult.none(RequestFailure.wrong("its answer cannot be read: " + e));
        }
    }
}
