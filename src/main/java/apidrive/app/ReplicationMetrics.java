package apidrive.app;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import apidrive.cluster.repair.SyncJob;
import apidrive.cluster.status.ReplicationStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;

/** Publishes the latest replication status as metrics. Before the first one, there is only the age gauge (NaN). */
final class ReplicationMetrics {
    private static final int MAX_SERVERS = 100;  // limits the series to the servers with the most chunks at risk
    private static final double MILLIS = 1_000;

    private final MultiGauge copies;
    private final MultiGauge risk;
    private final MultiGauge partitions;
    private final MultiGauge compared;
    private volatile ReplicationStatus newest;

    ReplicationMetrics(MeterRegistry metrics, InstantSource clock) {
        this.copies = MultiGauge.builder("apidrive.copies.chunks")
                .description("Chunks by wanted copies and by known copies on reachable servers").register(metrics);
        this.risk = MultiGauge.builder("apidrive.risk.chunks")
                .description("Chunks that would be lost if the server left").register(metrics);
        this.partitions = MultiGauge.builder("apidrive.partitions")
                .description("Partitions that this node replicates, by their known complete copies").register(metrics);
        this.compared = MultiGauge.builder("apidrive.compared.servers")
                .description("Servers by the outcome of the last sync").register(metrics);
        Gauge.builder("apidrive.replication.status.age", this, self -> self.newest == null ? Double.NaN
                        : Duration.between(self.newest.at(), clock.instant()).toMillis() / MILLIS)
                .baseUnit("seconds").description("Age of the metrics on copies, risk and partitions")
                .register(metrics);
    }

    void update(ReplicationStatus status) {
        newest = status;
        copies.register(status.copies().entrySet().stream().<Row<?>>map(entry -> Row.of(Tags.of(
                "wanted", entry.getKey().wanted().map(Object::toString).orElse("unknown"),
                "known", Integer.toString(entry.getKey().known())), entry.getValue())).toList(), true);
        risk.register(status.soleCopies().entrySet().stream()
                .sorted(Map.Entry.comparingByValue((a, b) -> Long.compare(b, a)))
                .limit(MAX_SERVERS).<Row<?>>map(server ->
                Row.of(Tags.of("server", server.getKey().toString()), server.getValue())).toList(), true);
        partitions.register(status.partitions().entrySet().stream().<Row<?>>map(entry ->
                Row.of(Tags.of("complete", entry.getKey().toString()), entry.getValue().count())).toList(), true);
        compared.register(List.of(
                outcome("same", status, sync -> sync.error().isEmpty() && sync.different().isEmpty()),
                outcome("different", status, sync -> sync.error().isEmpty() && !sync.different().isEmpty()),
                outcome("failed", status, sync -> sync.error().isPresent())), true);
    }

    private static Row<?> outcome(String name, ReplicationStatus status, Predicate<SyncJob.Comparison> matches) {
        return Row.of(Tags.of("outcome", name), status.comparisons().values().stream().filter(matches).count());
    }
}
