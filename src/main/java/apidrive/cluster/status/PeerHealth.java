package apidrive.cluster.status;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.health.Check;
import apidrive.common.health.Finding;
import apidrive.common.health.HealthChecks;
import apidrive.common.health.LatestCheck;
import apidrive.common.health.Result;
import apidrive.common.health.Topic;
import apidrive.common.job.Futures;
import apidrive.common.job.Job;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import com.google.common.base.Ascii;

/**
 * Exchanges the checks that only each server can make of itself, such as that of its disk. So every full node of a
 * closed network knows the health of the whole drive. Thread-safe.
 */
public final class PeerHealth implements Job {
    private static final String PATH = "/api/peer/health";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration PAUSE_PER_PEER = Duration.ofMillis(100);
    private static final int MAX_TEXT = 1_000;  // characters of a reason or an advice
    private static final int MAX_BYTES = 128 * 1024;

    /** The findings of a peer, and whether the last call has brought them. */
    private record Report(List<Finding> findings, LatestCheck call) {
    }

    private final HealthChecks own;
    private final ClusterView network;
    private final PeerClient client;
    private final Map<NodeId, Report> reports = new ConcurrentHashMap<>();

    public PeerHealth(HealthChecks own, ClusterView network, PeerClient client) {
        this.own = own;
        this.network = network;
        this.client = client;
    }

    /** Returns the findings of all reachable peers. A peer without a current report has one that is unknown. */
    public List<Finding> findings() {
        List<Finding> all = new ArrayList<>();
        for (NodeId peer : network.reachable()) {
            Report report = reports.getOrDefault(peer, new Report(List.of(), new LatestCheck(Topic.REPORTS)));
            Check call = report.call().get();
            all.add(new Finding(Topic.REPORTS, network.name(peer), call));
            if (call.isOk()) {
                report.findings().forEach(found ->
                        all.add(new Finding(found.topic(), found.server(), found.check().olderBy(call.age()))));
            }
        }
        return all;
    }

    @Override
    public String name() {
        return "peer-health";
    }

    @Override
    public String description() {
        return "Asks the other servers for the results of their health checks";
    }

    @Override
    public Duration step(Instant now) {
        Collection<NodeId> peers = network.reachable();
        Duration interval = INTERVAL.plus(PAUSE_PER_PEER.multipliedBy(peers.size()));
        reports.keySet().retainAll(peers);
        peers.stream().map(peer -> ask(peer, interval)).toList().forEach(CompletableFuture::join);
        return interval;
    }

    /** Returns the route through which peers get this server's checks. */
    public PeerRoute route() {
        return new PeerRoute.Of(PATH, 0, true, (sender, body) -> ownReport());
    }

    private List<ByteBuffer> ownReport() {
        Document report = new Document();
        own.findings(Topic.Scope.SERVER).forEach(found -> report.with(found.topic().name(), encode(found.check())));
        return List.of(ByteBuffer.wrap(Format.JSON.write(report)));
    }

    private CompletableFuture<Report> ask(NodeId peer, Duration interval) {
        String server = network.name(peer);
        return client.send(peer, network.requireUrl(peer), PATH, List.of(), TIMEOUT, MAX_BYTES)
                .thenApply(bytes -> report(decode(server, bytes), Check.ok(server + " has reported"), interval))
                .exceptionally(failure -> report(List.of(), silent(server, Futures.unwrap(failure)), interval))
                .thenApply(report -> reports.put(peer, report));
    }

    private static Report report(List<Finding> findings, Check call, Duration interval) {
        Report report = new Report(findings, new LatestCheck(Topic.REPORTS));
        report.call().set(call, interval);
        return report;
    }

    private static Check silent(String server, Throwable failure) {
        return Check.unknown("Server " + server + " does not report its health",
                "Check that it runs, and that this server can reach it. The last call said: " + failure.getMessage());
    }

    private static Document encode(Check check) {
        return new Document().with("Result", check.result().name()).with("AgeSeconds", check.age().toSeconds())
                .with("Reason", Ascii.truncate(check.reason(), MAX_TEXT, "…"))
                .with("Advice", Ascii.truncate(check.advice(), MAX_TEXT, "…"));
    }

    /** A peer can report only on itself. Throws if its answer is malformed. */
    private static List<Finding> decode(String server, byte[] bytes) {
        Document report = Format.readSmallJson(bytes);
        return Stream.of(Topic.values()).filter(topic -> topic.scope() == Topic.Scope.SERVER)
                .flatMap(topic -> report.get(topic.name(), Document.class).stream()
                        .map(check -> new Finding(topic, server, decode(check))))
                .toList();
    }

    @SuppressWarnings("UnnecessaryLongToIntConversion")  // it refuses an absurd age from a peer
    private static Check decode(Document check) {
        return new Check(Result.valueOf(check.text("Result").orElseThrow()),
                Duration.ofSeconds(Math.toIntExact(check.number("AgeSeconds").orElseThrow())),
                check.text("Reason").orElseThrow(), check.text("Advice").orElseThrow());
    }
}
