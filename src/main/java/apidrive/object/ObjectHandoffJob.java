package apidrive.object;

import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.OpenObject;
import apidrive.object.write.ObjectPinner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * While this node is draining, moves the objects that clients stored through it to other nodes. Otherwise no client
 * could delete them after this node has left.
 */
public final class ObjectHandoffJob implements Job, PeerRoute {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectHandoffJob.class);
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);  // to pin all chunks of a large object
    private static final int BATCH = 20;
    private static final UUID FIRST = new UUID(0, 0);
    private static final int MAX_BYTES = 1_024;

    private final ObjectPins pins;
    private final ObjectReader reader;
    private final ObjectPinner pinner;
    private final ClusterView cluster;
    private final PeerClient client;
    private UUID after = FIRST;

    public ObjectHandoffJob(ObjectPins pins, ObjectReader reader, ObjectPinner pinner, ClusterView cluster,
            PeerClient client) {
        this.pins = pins;
        this.reader = reader;
        this.pinner = pinner;
        this.cluster = cluster;
        this.client = client;
    }

    @Override
    public String name() {
        return "object-handoff";
    }

    @Override
    public String description() {
        return "While this server is draining, moves the objects that clients stored through it to other servers";
    }

    @Override
    public Duration step(Instant now) {
        List<ObjectPins.Owned> batch = cluster.isDraining() ? pins.owned(after, BATCH) : List.of();
        if (batch.isEmpty()) {
            after = FIRST;
            return IDLE;
        }
        for (ObjectPins.Owned object : batch) {
            if (handOff(object, now)) {
                pins.delete(object.pin());
            }
        }
        after = batch.get(batch.size() - 1).pin();
        return Duration.ZERO;
    }

    /**
     * Moves the object; returns whether that succeeded. A blocked or damaged object stays on this node until it is
     * readable again or deleted.
     */
    private boolean handOff(ObjectPins.Owned object, Instant now) {
        Optional<NodeId> node = cluster.placement().ranking(cluster.placement().partition(object.root())).stream()
                .filter(peer -> !peer.equals(cluster.self()) && cluster.isReachable(peer)).findFirst();
        if (node.isEmpty()) {
            return false;
        }
        Document body = new Document().with("Root", object.root()).with("Uploader", object.proof())
                .with("Seconds",
                        object.endsAt().map(end -> Math.max(1, Duration.between(now, end).toSeconds())).orElse(null));
        try {
            client.call(node.get(), cluster.url(node.get()).orElseThrow(), path(),
                    List.of(ByteBuffer.wrap(Format.BSON.write(body))), TIMEOUT, MAX_BYTES);
            return true;
        } catch (ProblemException | PeerFailure | CompletionException e) {
            LOG.info("object not moved yet from this draining node root={} cause={}", object.root(), e.getMessage());
            return false;
        }
    }

    @Override
    public String path() {
        return "/api/peer/handoff-object";
    }

    @Override
    public int maxBytes() {
        return MAX_BYTES;
    }

    /** Takes over an object from a draining node. */
    @Override
    public List<ByteBuffer> handle(NodeId sender, byte[] body) {
        Document request = Format.BSON.readDocument(body);
        ChunkId root = request.id("Root").orElseThrow(() -> MALFORMED.because("Root is missing"));
        Optional<Duration> lifetime = request.number("Seconds").stream().mapToObj(Duration::ofSeconds).findFirst();
        String proof = request.text("Uploader").flatMap(Digest::parse).map(Digest::toString)
                .orElseThrow(() -> MALFORMED.because("Uploader is missing"));
        OpenObject object = reader.open(root);
        pinner.pinAndCommit(object, object.object().label(), pins.committer(lifetime, ignored -> proof));
        return List.of(ByteBuffer.wrap(Format.BSON.write(new Document())));
    }
}
