package apidrive.client.chunks;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.Candidates;
import apidrive.client.http.Candidates.Candidate;
import apidrive.client.http.Http;
import apidrive.client.http.QueryResult;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Durations;

/** Stores one chunk on several servers in parallel. If a server fails, tries another. */
final class ChunkPut {
    private static final int DERIVED_ID_VERSION = 8;
    private static final int HEDGE_FACTOR = 3;  // times the expected latency of the server
    private static final Duration MIN_HEDGE_DELAY = Duration.ofSeconds(2);
    private static final Duration MAX_HEDGE_DELAY = Duration.ofSeconds(10);

    private static final class Attempt {
        private final Candidate candidate;
        private final long startNanos;
        private volatile CompletableFuture<ServerResponse> answer;  // null until the request is sent

        private Attempt(Candidate candidate, long startNanos) {
            this.candidate = candidate;
            this.startNanos = startNanos;
        }
    }

    /** Sends a store request to the server with this index. */
    interface Sender {
        CompletableFuture<ServerResponse> send(int server, byte[] requestBody);
    }

    /** Called for every acknowledged copy, before the put completes. */
    interface Listener {
        void onAcknowledged(List<ServerUrl> replicas, ChunkId assignedId);
    }

    /** The id under which most servers keep the chunk, and those servers. */
    record Placed(ChunkId id, List<ServerUrl> servers) {
    }

    private final Http http;
    private final ChunkId derivedId;
    private final byte[] requestBody;
    private final Destination destination;
    private final int copies;
    private final Candidates candidates;
    private final Sender sender;
    private final Listener listener;
    private final Map<ChunkId, Set<ServerUrl>> acknowledged = new LinkedHashMap<>();
    private final CompletableFuture<Placed> result = new CompletableFuture<>();
    private final Set<Attempt> slow = new HashSet<>();  // hedged, and no longer awaited
    private final Set<Attempt> awaited = new HashSet<>();
    private int count;
    private boolean isRetryScheduled;

    ChunkPut(Http http, ChunkId derivedId, byte[] requestBody, Destination destination, Candidates candidates,
            Sender sender, Listener listener) {
        this.http = http;
        this.derivedId = derivedId;
        this.requestBody = requestBody;
        this.destination = destination;
        this.copies = destination.acknowledgements();
        this.candidates = candidates;
        this.sender = sender;
        this.listener = listener;
    }

    /** Counts a copy that an earlier run stored. Its server must not be among the candidates. */
    synchronized ChunkPut addExistingCopy(int server, ChunkId assignedId) {
        countCopy(List.of(destination.servers().get(server)), assignedId);
        return this;
    }

    /** Starts the put. The future completes when all copies are stored, or fails with a {@link CommandFailure}. */
    CompletableFuture<Placed> start() {
        advance();
        return result;
    }

    private void advance() {
        while (true) {
            Attempt attempt;
            long now = System.nanoTime();
            synchronized (this) {
                if (result.isDone() || count + awaited.size() >= copies) {
                    break;
                }
                Optional<Candidate> next = candidates.pick(now);
                if (next.isEmpty()) {
                    scheduleRetry(now);
                    break;
                }
                attempt = new Attempt(next.get(), now);
                awaited.add(attempt);
            }
            attempt.answer = sender.send(attempt.candidate.number(), requestBody);
            watch(attempt);
        }
        Placed placed = null;
        String failure = null;
        synchronized (this) {
            if (count >= copies) {
                placed = placed();
            } else if (awaited.isEmpty() && slow.isEmpty() && !isRetryScheduled) {
                failure = candidates.describeErrors();
            }
        }
        if (placed != null) {
            result.complete(placed);
            cancelRemaining();
        } else if (failure != null) {
            result.completeExceptionally(new CommandFailure(ExitCode.INCOMPLETE,
                    "a chunk has " + count + " of " + copies + " copies and no server accepts another: " + failure));
        }
    }

    /** Schedules a retry for when the next server becomes usable, if any is worth waiting for. */
    private void scheduleRetry(long now) {
        OptionalLong next = candidates.nextAt(now);
        if (next.isPresent() && !isRetryScheduled) {
            isRetryScheduled = true;
            http.after(Duration.ofNanos(Math.max(1, next.getAsLong() - now)), () -> {
                synchronized (this) {
                    isRetryScheduled = false;
                }
                advance();
            });
        }
    }

    /** Sets the hedge timer and the callback. Call it outside the lock, because the callback may run at once. */
    private void watch(Attempt attempt) {
        if (destination.mayHedge()) {
            Duration delay = Durations.clamp(attempt.candidate.server().expectedLatency().multipliedBy(HEDGE_FACTOR),
                    MIN_HEDGE_DELAY, MAX_HEDGE_DELAY);
            Future<?> hedgeTimer = http.after(delay, () -> hedge(attempt));
            attempt.answer.whenComplete((answer, failure) -> hedgeTimer.cancel(false));
        }
        attempt.answer.whenComplete((answer, failure) -> onResponse(attempt, answer, failure));
    }

    private void hedge(Attempt attempt) {
        synchronized (this) {
            if (!awaited.remove(attempt)) {
                return;
            }
            slow.add(attempt);
        }
        advance();
    }

    /** Cancels the requests that are still in flight after the chunk is stored. */
    private void cancelRemaining() {
        List<Attempt> left;
        synchronized (this) {
            slow.forEach(attempt -> attempt.candidate.server().recordSlow(System.nanoTime()));
            left = Stream.concat(slow.stream(), awaited.stream()).toList();
        }
        left.stream().map(attempt -> attempt.answer).filter(Objects::nonNull).forEach(answer -> answer.cancel(true));
    }

    private void onResponse(Attempt attempt, ServerResponse answer, Throwable failure) {
        Candidate candidate = attempt.candidate;
        synchronized (this) {
            candidates.release(candidate);
            awaited.remove(attempt);
            slow.remove(attempt);
            if (result.isDone()) {
                return;
            }
            long now = System.nanoTime();
            QueryResult<ChunkId> parsed = failure != null ? QueryResult.none(RequestFailure.of(failure))
                    : read(answer);
            if (!parsed.isSuccess()) {
                candidates.recordFailure(candidate, parsed.failure(), attempt.startNanos, now);
            } else {
                candidate.server().recordSuccess(attempt.startNanos, now);
                candidates.exclude(candidate);
                List<ServerUrl> replicas = destination.replicas(destination.servers().get(candidate.number()),
                        answer.replicas());
                countCopy(replicas, parsed.value());
                listener.onAcknowledged(replicas, parsed.value());
            }
        }
        advance();
    }

    private void countCopy(List<ServerUrl> replicas, ChunkId assignedId) {
        acknowledged.computeIfAbsent(assignedId, _ -> new LinkedHashSet<>()).addAll(replicas);
        count++;
    }

    /** Reads and checks the id that the server assigned. Never throws, because the put would then never complete. */
    private QueryResult<ChunkId> read(ServerResponse answer) {
        if (!answer.isSuccess()) {
            return QueryResult.none(reclassify(RequestFailure.of(answer)));
        }
        try {
            Optional<ChunkId> id = answer.document().id("Id");
            if (id.isEmpty()) {
                return QueryResult.none(RequestFailure.wrong("its answer contains no id"));
            }
            boolean isMismatch = id.get().uuid().version() == DERIVED_ID_VERSION && !id.get().equals(derivedId);
            return isMismatch ? QueryResult.none(RequestFailure.wrong("it acknowledged the wrong bytes"))
                    : QueryResult.of(id.get());
        } catch (RuntimeException e) {
            return QueryResult.none(RequestFailure.wrong("its answer cannot be read: " + e.getMessage()));
        }
    }

    /** Reclassifies a failed store: a 404 means that the route is missing, and a 5xx counts against the server. */
    private static RequestFailure reclassify(RequestFailure failure) {
        return switch (failure.kind()) {
            case ABSENT -> new RequestFailure(RequestFailure.Kind.UNSUPPORTED, failure.message(),
                    failure.retryAfter());
            case SERVER_ERROR ->
                    new RequestFailure(RequestFailure.Kind.UNREACHABLE, failure.message(), failure.retryAfter());
            default -> failure;
        };
    }

    /** Chooses the id with the most copies. On a tie, prefers the id derived from the bytes, which is verifiable. */
    private Placed placed() {
        Placed best = null;
        for (Map.Entry<ChunkId, Set<ServerUrl>> entry : acknowledged.entrySet()) {
            int difference = best == null ? 1 : entry.getValue().size() - best.servers().size();
            if (difference > 0 || difference == 0 && entry.getKey().equals(derivedId)) {
                best = new Placed(entry.getKey(), List.copyOf(entry.getValue()));
            }
        }
        return best;
    }
}
