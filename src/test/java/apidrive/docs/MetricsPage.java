package apidrive.docs;

import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.app.TestNetwork;
import apidrive.testing.TestClient;

/** Generates the page Metrics from what a real node answers to Prometheus. */
final class MetricsPage {
    /** These appear only after the first request, the first call to a peer, or the first count of copies. */
    private static final List<String> LATE = List.of("apidrive_http_requests_seconds", "apidrive_peer_calls_seconds",
            "apidrive_peer_bytes_total", "apidrive_copies_chunks", "apidrive_risk_chunks", "apidrive_partitions",
            "apidrive_compared_servers");
    /** Enough that the node gets the only copy of at least one, without which it reports no risk. */
    private static final int CHUNKS_AT_RISK = 30;
    /** Leaves out the gauge with the maximum that each summary has. */
    private static final Pattern METRIC = Pattern.compile("# HELP (apidrive_\\w+)(?<!_max) (.*)\n# TYPE \\1 (\\w+)");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"[^\"]*\"");
    private static final String INTRODUCTION = """
            # Metrics

            Each server answers `GET /metrics` in the format of Prometheus. [Monitor the drive](../operate/monitor.md)
            shows how to collect the metrics and get alerts. If you watch only one, take this one:

            ```text
            apidrive_health 0.0
            ```

            A metric is `NaN` while the server cannot know it, for example while its database fails. While the database
            is only slow, the metric keeps its last value. The Java runtime adds the usual metrics that begin with
            `jvm_`, `system_` and `process_`. A node is a server, and a peer is another server.

            This page is generated from the metrics of a running server and their `HELP` lines.

            ## All metrics
            """;

    private MetricsPage() {
    }

    static String generate() {
        String scrape = scrape();
        return new Markdown().add(INTRODUCTION)
                .list(METRIC.matcher(scrape).results().map(metric -> item(metric, scrape)).sorted().toList())
                .toString();
    }

    private static String scrape() {
        try (TestNetwork network = TestNetwork.start(2, Map.of("allow-private-peers", "true"))) {
            TestClient client = TestClient.of(network.node(0));
            for (int i = 0; i < CHUNKS_AT_RISK; i++) {
                client.put("/api/drive/chunk?copies=1", "chunk " + i).is(200);
            }
            return await().until(() -> client.read("/metrics"),
                    scrape -> LATE.stream().allMatch(name -> series(name, scrape).findAny().isPresent()));
        }
    }

    private static String item(MatchResult metric, String scrape) {
        List<String> labels = series(metric.group(1), scrape).flatMap(line -> LABEL.matcher(line).results())
                .map(label -> label.group(1)).distinct().sorted().toList();
        return "`" + metric.group(1) + "` (" + metric.group(3)
                + (labels.isEmpty() ? "" : " by " + Markdown.codes(labels)) + "): "
                + Markdown.sentence(metric.group(2));
    }

    /** The lines with the values of a metric, if it has labels. */
    private static Stream<String> series(String name, String scrape) {
        return scrape.lines().filter(line -> line.startsWith(name + "{") || line.startsWith(name + "_count{"));
    }
}
