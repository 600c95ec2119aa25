package apidrive.client.http;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * Tracks one server during a command: its latency, its back-off, and whether the client has given up on it. Times are
 * values of {@link System#nanoTime}. Thread-safe.
 */
public final class Server {
    private static final int GIVE_UP_AFTER = 7;          // failures in a row: about 12 s, long enough for a restart
    private static final int GIVE_UP_UNKNOWN_AFTER = 3;  // a server that never answered likely has a wrong address
    private static final Duration MIN_PAUSE = Duration.ofMillis(250);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    private static final Duration FULL_PAUSE = Duration.ofSeconds(30);
    private static final int SLOW_AFTER = 3;             // hedged requests lost in a row
    private static final Duration SLOW_PAUSE = Duration.ofSeconds(5);
    private static final double SMOOTHING = 0.125;       // as for a TCP round trip, RFC 6298 §2
    private static final double DEVIATION_SMOOTHING = 0.25;

    private final String name;
    private final Duration retryTimeout;
    private final Consumer<String> notes;
    private boolean hasAnswered;
    private boolean isGivenUp;
    private String lastError = "";
    private int inFlight;
    private long requestCount;
    private int failures;
    private int busy;
    private int lostHedges;
    private long busySince;
    private boolean hasWaitedForChunk;
    private long chunkWaitStart;
    private boolean isPaused;
    private long pausedUntil;
    private long lastFailure;
    private boolean hasFailed;
    private double latency;    // nanoseconds, smoothed; 0 before the first answer
    private double deviation;

    /** {@code retryTimeout} limits the wait for a busy server; {@code notes} receives messages for the user. */
    public Server(String name, Duration retryTimeout, Consumer<String> notes) {
        this.name = name;
        this.retryTimeout = retryTimeout;
        this.notes = notes;
    }

    public String name() {
        return name;
    }

    /** Returns {@code now} if a request may start, or else when to ask again. After a failure, one runs at a time. */
    public synchronized long usableAt(long now) {
        if (isPaused && pausedUntil - now > 0) {
            return pausedUntil;
        }
        boolean probing = inFlight > 0 && (failures > 0 || busy > 0 || isGivenUp);
        return probing ? now + MIN_PAUSE.toNanos() / 4 : now;
    }

    /** Whether the client no longer waits for this server. It may still try the server when it is usable. */
    public synchronized boolean isGivenUp() {
        return isGivenUp;
    }

    /** Whether the client gave up because requests failed, and not because the server refused them. */
    public synchronized boolean isUnreachable() {
        return isGivenUp && failures > 0;
    }

    /** The reason for the last failure; empty if there is none. */
    synchronized String lastError() {
        return lastError;
    }

    synchronized int inFlight() {
        return inFlight;
    }

    /** The number of requests started so far. */
    public synchronized long requestCount() {
        return requestCount;
    }

    /** Records the start of a request; {@link #recordEnd} must follow. */
    public synchronized void recordStart() {
        inFlight++;
        requestCount++;
    }

    public synchronized void recordEnd() {
        inFlight--;
    }

    /** Records a valid answer and its latency. */
    public synchronized void recordSuccess(long startNanos, long now) {
        double took = now - startNanos;
        deviation = hasAnswered ? deviation + DEVIATION_SMOOTHING * (Math.abs(took - latency) - deviation) : took / 2;
        latency = hasAnswered ? latency + SMOOTHING * (took - latency) : took;
        hasAnswered = true;
        lostHedges = 0;
        if (hasFailed && startNanos - lastFailure < 0) {
            return;  // the request started before the failure, so it does not prove a recovery
        }
        failures = 0;
        busy = 0;
        isPaused = false;
        isGivenUp = false;
        lastError = "";
    }

    /** The time within which the server very likely answers; zero before its first answer. */
    public synchronized Duration expectedLatency() {
        return Duration.ofNanos((long) (latency + 4 * deviation));
    }

    /** Records a failed connection or an invalid answer. */
    public synchronized void recordFailure(long startNanos, long now, String message) {
        if (hasFailed && startNanos - lastFailure < 0) {
            return;  // concurrent failures count as one
        }
        failures++;
        hasFailed = true;
        lastFailure = now;
        lastError = message;
        pause(now, backOff(failures));
        boolean wasGivenUp = isGivenUp;
        isGivenUp |= failures >= (hasAnswered ? GIVE_UP_AFTER : GIVE_UP_UNKNOWN_AFTER);
        if (isGivenUp && !wasGivenUp) {
            notes.accept("giving up on " + name + ": " + message);
        } else if (failures == 2 && hasAnswered) {
            notes.accept(name + " does not answer: " + message);
        }
    }

    /** Records that the server is busy. Pauses it for {@code wait}, or with back-off if that is null. */
    public synchronized void recordBusy(long startNanos, long now, Duration wait, String message) {
        if (hasFailed && startNanos - lastFailure < 0) {
            return;
        }
        if (busy == 0) {
            busySince = now;
        }
        busy++;
        hasFailed = true;
        lastFailure = now;
        hasAnswered = true;
        lastError = message;
        Duration requested = wait == null ? backOff(busy + 1) : wait;
        Duration pause = requested.isZero() ? MIN_PAUSE : requested;
        if (now + pause.toNanos() - busySince > retryTimeout.toNanos()) {
            isGivenUp = true;
            pause(now, pause);
            lastError = message + "; it asks to wait " + format(pause) + (busy == 1 ? "" : " more")
                    + ", longer than --retry-timeout allows (" + format(retryTimeout) + ")";
            notes.accept("giving up on " + name + ": " + lastError);
            return;
        }
        pause(now, pause);
        notes.accept(name + " is busy (" + message + "): waiting " + format(pause));
    }

    /**
     * Whether to wait for a chunk that the server cannot get at the moment. All such waits together last at most
     * {@code retryTimeout}.
     */
    synchronized boolean mayWaitForChunk(long now, Duration wait) {
        if (!hasWaitedForChunk) {
            hasWaitedForChunk = true;
            chunkWaitStart = now;
        }
        return now + wait.toNanos() - chunkWaitStart <= retryTimeout.toNanos();
    }

    /** Prints a note for the user. */
    void printNote(String text) {
        notes.accept(text);
    }

    /** Records that a hedged request to another server answered first. */
    public synchronized void recordSlow(long now) {
        if (++lostHedges % SLOW_AFTER == 0) {
            pause(now, SLOW_PAUSE);
        }
    }

    /** Records that the server has no free slot. */
    synchronized void recordFull(long now, String message) {
        if (!isGivenUp) {
            notes.accept(name + " is full: " + message);
        }
        isGivenUp = true;
        lastError = message;
        pause(now, FULL_PAUSE);
    }

    /** Records that the server does not offer this API to the client. */
    synchronized void recordUnsupported(long now, String message) {
        if (!isGivenUp) {
            notes.accept("giving up on " + name + ": " + message);
        }
        isGivenUp = true;
        lastError = message;
        pause(now, Duration.ofDays(1));
    }

    @Override
    public String toString() {
        return name;
    }

    private void pause(long now, Duration length) {
        long until = now + Math.min(length.toNanos(), Duration.ofDays(1).toNanos());
        if (!isPaused || until - pausedUntil > 0) {
            pausedUntil = until;
        }
        isPaused = true;
    }

    /** Returns a pause that doubles from 250 ms to 30 s. Half of it is random, so that clients spread out. */
    private static Duration backOff(int times) {
        long max = Math.min(MAX_PAUSE.toNanos(), MIN_PAUSE.toNanos() << Math.min(times - 1, 20));
        return Duration.ofNanos(max / 2 + ThreadLocalRandom.current().nextLong(max / 2 + 1));
    }

    private static String format(Duration duration) {
        if (duration.toSeconds() < 1) {
            return duration.toMillis() + " ms";
        }
        return duration.toMinutes() < 10 ? duration.toSeconds() + " s" : duration.toMinutes() + " min";
    }
}
