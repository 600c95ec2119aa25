package apidrive.api.admin;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import apidrive.common.job.Job;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.ValueAtPercentile;

/** Samples this WAR's metrics every five seconds, and keeps the last hour in memory. Thread-safe. */
public final class MetricHistory implements Job, AutoCloseable {
    static final Duration INTERVAL = Duration.ofSeconds(5);
    static final int MAX_SAMPLES = 720;  // an hour
    private static final double NONE = 0;

    /**
     * The activity during one interval.
     *
     * @param at          end of the interval
     * @param stores      chunks stored per second
     * @param retrieves   chunks retrieved per second
     * @param storeMs     store latency over the last few minutes
     * @param retrieveMs  retrieval latency over the last few minutes
     * @param queue       stores and retrievals waiting for the database
     * @param inFlight    requests in progress
     * @param refusals    4xx responses per second
     * @param failures    5xx responses per second
     */
    public record Sample(Instant at, double stores, double retrieves, Latency storeMs, Latency retrieveMs, long queue,
            long inFlight, double refusals, double failures) {
    }

    /** The median and the 99th percentile, in milliseconds. */
    public record Latency(double p50, double p99) {
    }

    /** A snapshot of the counters. */
    private record Totals(Instant at, long stores, long retrieves, long refusals, long failures) {
    }

    private final MeterRegistry metrics;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private Totals last;
    private boolean isClosed;

    public MetricHistory(MeterRegistry metrics) {
        this.metrics = metrics;
    }

    @Override
    public String name() {
        return "history";
    }

    @Override
    public String description() {
        return "Samples metrics for the charts of the last hour";
    }

    @Override
    public synchronized Duration step(Instant now) {
        Totals totals = new Totals(now, timer("apidrive.store").count(), timer("apidrive.retrieve").count(),
                countResponses(status -> status.startsWith("4")), countResponses(status -> status.startsWith("5")));
        double seconds = last == null ? NONE : Duration.between(last.at(), now).toNanos() / 1e9;
        if (seconds > 0) {
            samples.addLast(new Sample(now, (totals.stores() - last.stores()) / seconds,
                    (totals.retrieves() - last.retrieves()) / seconds, latency("apidrive.store"),
                    latency("apidrive.retrieve"), gauge("apidrive.store.queue") + gauge("apidrive.retrieve.queue"),
                    gauge("apidrive.http.requests.active"), (totals.refusals() - last.refusals()) / seconds,
                    (totals.failures() - last.failures()) / seconds));
            if (samples.size() > MAX_SAMPLES) {
                samples.removeFirst();
            }
            notifyAll();
        }
        last = totals;
        return INTERVAL;
    }

    /** The samples of the last hour, the oldest first. */
    public synchronized List<Sample> all() {
        return List.copyOf(samples);
    }

    /** Waits for a sample newer than {@code after}; empty on timeout, or if the node is stopping. */
    public synchronized Optional<Sample> await(Instant after, Duration timeout) throws InterruptedException {
        long until = System.nanoTime() + timeout.toNanos();
        while (!isClosed && (samples.isEmpty() || !samples.peekLast().at().isAfter(after))) {
            long left = TimeUnit.NANOSECONDS.toMillis(until - System.nanoTime());
            if (left <= 0) {
                return Optional.empty();
            }
            wait(left);
        }
        return isClosed ? Optional.empty() : Optional.of(samples.peekLast());
    }

    /** Whether {@link #await} will return no more samples. */
    public synchronized boolean isClosed() {
        return isClosed;
    }

    /** Wakes up all threads that are blocked in {@link #await}. */
    @Override
    public synchronized void close() {
        isClosed = true;
        notifyAll();
    }

    private Timer timer(String name) {
        return metrics.get(name).timer();
    }

    private long gauge(String name) {
        return (long) metrics.get(name).gauge().value();
    }

    private long countResponses(Predicate<String> status) {
        return metrics.find("apidrive.http.requests").timers().stream()
                .filter(timer -> status.test(timer.getId().getTag("status"))).mapToLong(Timer::count).sum();
    }

    private Latency latency(String name) {
        double p50 = NONE;
        double p99 = NONE;
        for (ValueAtPercentile value : timer(name).takeSnapshot().percentileValues()) {
            p50 = value.percentile() == 0.5 ? value.value(TimeUnit.MILLISECONDS) : p50;
            p99 = value.percentile() == 0.99 ? value.value(TimeUnit.MILLISECONDS) : p99;
        }
        return new Latency(p50, p99);
    }
}
