package apidrive.cluster.status;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.cluster.repair.SyncJob;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;

/** Publishes the latest replication status as metrics. Before the first one, there is only the age gauge (NaN). */
public final class ReplicationMetrics {
    private static final int MAX_SERVERS = 100;  // limits the series to the servers with the most chunks at risk
    private static final double MILLIS = 1_000;

    private record Value(Tags tags, Number number) {
    }

    /** Changes the values of its gauges. If it replaced them, a scrape could see one twice, and would fail. */
    private static final class Series {
        private final MultiGauge gauges;
        private volatile Map<Tags, Number> values = Map.of();

        Series(MeterRegistry metrics, String name, String description) {
            this.gauges = MultiGauge.builder(name).description(description).register(metrics);
        }

        void set(Stream<Value> all) {
            values = all.collect(Collectors.toMap(Value::tags, Value::number));
            gauges.register(values.keySet().stream()
                    .<Row<?>>map(tags -> Row.of(tags, () -> values.getOrDefault(tags, 0))).toList());
        }
    }

    private final Series copies;
    private final Series risk;
    private final Series partitions;
    private final Series compared;
    private volatile ReplicationStatus newest;

    public ReplicationMetrics(MeterRegistry metrics, InstantSource clock) {
        this.copies = new Series(metrics, "apidrive.copies.chunks",
                "Chunks by wanted copies and by known copies on reachable servers");
        this.risk = new Series(metrics, "apidrive.risk.chunks",
                "Chunks that would be lost if this server failed, for at most 100 servers");
        this.partitions = new Series(metrics, "apidrive.partitions",
                "Partitions of the chunk ids that this node replicates, by their known complete copies");
        this.compared = new Series(metrics, "apidrive.compared.servers",
                "Servers by the outcome of the last sync with them: same, different or failed");
        Gauge.builder("apidrive.replication.status.age", this, self -> self.newest == null ? Double.NaN
                        : Duration.between(self.newest.at(), clock.instant()).toMillis() / MILLIS)
                .baseUnit("seconds")
                .description("Age of the metrics on copies, risk, partitions and compared servers. "
                        + "They are counted every 10 seconds, plus 30 seconds for each million queued chunks")
                .register(metrics);
    }

    public void update(ReplicationStatus status) {
        newest = status;
        copies.set(status.copies().entrySet().stream().map(entry -> new Value(Tags.of(
                "wanted", entry.getKey().wanted().map(Object::toString).orElse("unknown"),
                "known", Integer.toString(entry.getKey().known())), entry.getValue())));
        risk.set(status.soleCopies().entrySet().stream()
                .sorted(Map.Entry.comparingByValue((a, b) -> Long.compare(b, a)))
                .limit(MAX_SERVERS).map(server ->
                new Value(Tags.of("server", server.getKey().toString()), server.getValue())));
        partitions.set(status.partitions().entrySet().stream().map(entry ->
                new Value(Tags.of("complete", entry.getKey().toString()), entry.getValue().count())));
        compared.set(Stream.of(
                outcome("same", status, sync -> sync.error().isEmpty() && sync.different().isEmpty()),
                outcome("different", status, sync -> sync.error().isEmpty() && !sync.different().isEmpty()),
                outcome("failed", status, sync -> sync.error().isPresent())));
    }

    private static Value outcome(String name, ReplicationStatus status, Predicate<SyncJob.Comparison> matches) {
        return new Value(Tags.of("outcome", name), status.comparisons().values().stream().filter(matches).count());
    }
}
