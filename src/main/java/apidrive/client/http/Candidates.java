package apidrive.client.http;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The servers that a request for one chunk may go to. Not thread-safe. */
public final class Candidates {
    private static final int MAX_TRIES = 10;        // per chunk and unreachable server
    private static final int MAX_SERVER_ERROR_TRIES = 2;  // the original API Drive answers 500 for a missing chunk
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** One server and the state of its attempts for this chunk. */
    public static final class Candidate {
        private final Server server;
        private final int number;
        private final URI url;
        private boolean isExcluded;
        private boolean isInFlight;
        private int tries;
        private long notBefore;
        private boolean hasPause;
        private boolean isChunkUnavailable;
        private String lastError = "";

        public Candidate(Server server, int number, URI url) {
            this.server = server;
            this.number = number;
            this.url = url;
        }

        public Server server() {
            return server;
        }

        /** The index of the server among all servers of the command. */
        public int number() {
            return number;
        }

        public URI url() {
            return url;
        }

        private boolean isWaiting() {
            return !isExcluded && !isInFlight;
        }

        private long usableAt(long now) {
            long serverUsableAt = server.usableAt(now);
            return hasPause && notBefore - serverUsableAt > 0 ? notBefore : serverUsableAt;
        }
    }

    private final List<Candidate> all;
    private final ToLongFunction<Candidate> cost;

    /** Prefers the candidate with the lowest {@code cost}; breaks ties at random. */
    public Candidates(List<Candidate> all, ToLongFunction<Candidate> cost) {
        this.all = all;
        this.cost = cost;
    }

    /** Prefers the server with the fewest requests in flight. */
    public static Candidates leastBusyOf(List<Candidate> all) {
        return new Candidates(all, candidate -> candidate.server.inFlight());
    }

    /** Picks the candidate for the next request and marks it as in flight; empty if none is usable now. */
    public Optional<Candidate> pick(long now) {
        Candidate best = null;
        int start = all.isEmpty() ? 0 : ThreadLocalRandom.current().nextInt(all.size());
        for (int i = 0; i < all.size(); i++) {
            Candidate candidate = all.get((start + i) % all.size());
            boolean isUsable = candidate.isWaiting() && candidate.usableAt(now) <= now;
            if (isUsable && (best == null || cost.applyAsLong(candidate) < cost.applyAsLong(best))) {
                best = candidate;
            }
        }
        if (best != null) {
            best.isInFlight = true;
            best.server.recordStart();
        }
        return Optional.ofNullable(best);
    }

    /** Returns when the next candidate may become usable; empty if none is worth waiting for. */
    public OptionalLong nextAt(long now) {
        return all.stream().filter(candidate -> candidate.isWaiting() && !candidate.server.isGivenUp())
                .mapToLong(candidate -> candidate.usableAt(now))
                .min();
    }

    /** Returns the lowest expected latency of the waiting candidates; empty if there are none. */
    Optional<Duration> fastestWaiting(Duration defaultLatency) {
        return all.stream().filter(candidate -> candidate.isWaiting() && !candidate.server.isGivenUp())
                .map(candidate -> candidate.server.expectedLatency().isZero() ? defaultLatency
                        : candidate.server.expectedLatency()).min(Duration::compareTo);
    }

    /** Records the end of a request, successful or not. */
    public void release(Candidate candidate) {
        candidate.isInFlight = false;
        candidate.server.recordEnd();
    }

    /** Excludes the server from further requests for this chunk. */
    public void exclude(Candidate candidate) {
        candidate.isExcluded = true;
    }

    /** Records a failed request, and decides whether and when to retry its server. */
    public void recordFailure(Candidate candidate, RequestFailure failure, long startNanos, long now) {
        candidate.lastError = failure.message();
        switch (failure.kind()) {
            case ABSENT, REFUSED -> {
                candidate.isExcluded = true;
                candidate.server.recordSuccess(startNanos, now);
            }
            case BUSY -> candidate.server.recordBusy(startNanos, now, failure.retryAfter().orElse(null),
                    failure.message());
            case CHUNK_UNAVAILABLE -> {
                candidate.server.recordSuccess(startNanos, now);
                Duration wait = failure.retryAfter().filter(delay -> delay.compareTo(PAUSE) > 0).orElse(PAUSE);
                candidate.isExcluded = !candidate.server.mayWaitForChunk(now, wait);
                candidate.isChunkUnavailable = true;
                candidate.hasPause = true;
                candidate.notBefore = now + wait.toNanos();
            }
            case FULL -> candidate.server.recordFull(now, failure.message());
            case SERVER_ERROR -> {
                candidate.isExcluded = ++candidate.tries >= MAX_SERVER_ERROR_TRIES;
                candidate.hasPause = true;
                candidate.notBefore = now + PAUSE.toNanos();
            }
            case UNSUPPORTED -> candidate.server.recordUnsupported(now, failure.message());
            case UNREACHABLE -> {
                candidate.isExcluded = ++candidate.tries >= MAX_TRIES;
                candidate.server.recordFailure(startNanos, now, failure.message());
            }
            case WRONG -> {
                candidate.isExcluded = true;
                candidate.server.recordFailure(startNanos, now, failure.message());
            }
        }
    }

    /**
     * If a server reported the chunk as temporarily unavailable and will be retried, prints {@code message} with the
     * errors of all servers and returns true.
     */
    boolean reportIfUnavailable(String message) {
        Optional<Candidate> unavailable = all.stream()
                .filter(candidate -> candidate.isChunkUnavailable && candidate.isWaiting()).findFirst();
        unavailable.ifPresent(candidate -> candidate.server.printNote(message + ": " + describeErrors()));
        return unavailable.isPresent();
    }

    /** Describes the last error of each server. */
    public String describeErrors() {
        return new ArrayList<>(all).stream().filter(candidate -> !lastError(candidate).isEmpty())
                .map(candidate -> candidate.server.name() + ": " + lastError(candidate))
                .collect(Collectors.joining("; "));
    }

    private static String lastError(Candidate candidate) {
        return candidate.server.isGivenUp() && !candidate.server.lastError().isEmpty() ? candidate.server.lastError()
                : candidate.lastError;
    }
}
