package apidrive.cluster.replication;

import java.time.Duration;
import java.time.Instant;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Consumer;

/** The event queue of a simulation, and its real time, from which the clocks of the nodes deviate. */
public final class Timeline {
    private static final Instant BEGIN = Instant.parse("2030-01-01T00:00:00Z");
    private static final int MAX_DEPTH = 4;  // maximum nesting of slow calls

    private record Event(long at, long serial, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return at == other.at ? Long.compare(serial, other.serial) : Long.compare(at, other.at);
        }
    }

    public final Random random;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Consumer<String> trace;
    private Duration slept = Duration.ZERO;
    private long now;
    private long serial;
    private int depth;
    private long hash = 17;

    /** {@code trace} receives the events, and may be null. */
    public Timeline(long seed, Consumer<String> trace) {
        this.random = new Random(seed);
        this.trace = trace;
    }

    /** Simulated milliseconds since the start, without those that {@link #sleep} skipped. */
    public long millis() {
        return now;
    }

    /** The real time in the simulation. */
    public Instant time() {
        return BEGIN.plusMillis(now).plus(slept);
    }

    /** Skips real time without running any events. */
    void sleep(Duration duration) {
        slept = slept.plus(duration);
    }

    public void after(long millis, Runnable action) {
        events.add(new Event(now + millis, serial++, action));
    }

    /** Runs all events that are due by {@code until}. */
    public void run(long until) {
        while (!events.isEmpty() && events.peek().at() <= until) {
            next();
        }
        now = Math.max(now, until);
    }

    /** Simulates a slow call: runs the events that other threads would run meanwhile. */
    void pass(long millis) {
        if (depth == MAX_DEPTH) {
            return;
        }
        depth++;
        try {
            run(now + millis);
        } finally {
            depth--;
        }
    }

    /** Whether a call is under way. */
    boolean isCalling() {
        return depth > 0;
    }

    /** Returns true with this probability. */
    public boolean chance(double chance) {
        return chance > 0 && random.nextDouble() < chance;
    }

    public long between(long min, long max) {
        return min + (long) (random.nextDouble() * (max - min));
    }

    public void log(String event) {
        hash = hash * 31 + event.hashCode();
        if (trace != null) {
            trace.accept(String.format("%,11d ms  %s", now, event));
        }
    }

    /** A hash of the events logged so far, which is equal for equal runs. */
    public long hash() {
        return hash * 31 + now;
    }

    public boolean isTraced() {
        return trace != null;
    }

    private void next() {
        Event event = events.poll();
        now = Math.max(now, event.at());
        event.action().run();
    }
}
