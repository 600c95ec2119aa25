package apidrive.cluster.release;

import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.job.Futures;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * Asks all nodes which pins they remember as released. A directory that has gone back in time needs this: it may hold
 * such pins again, but these nodes refuse all chunks that carry them. The answers never delete bytes, so they need no
 * signature. Thread-safe.
 */
public final class RememberedReleases {
    private static final String PATH = "/api/peer/remembered-releases";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int PIN_BYTES = 2 * Long.BYTES;
    private static final int MAX_BYTES = ReplicaStore.MAX_IDS * PIN_BYTES;
    private static final String RELEASED = "SELECT pin FROM apidrive.released_pin WHERE pin = ANY (?::uuid[])";

    /**
     * What the nodes know about some pins.
     *
     * @param released   the pins that at least one node remembers as released
     * @param isComplete whether all nodes answered
     */
    public record Answer(Set<UUID> released, boolean isComplete) {
    }

    private final Database database;
    private final ClusterView network;
    private final PeerClient client;

    /** {@code database} is the node's own. */
    public RememberedReleases(Database database, ClusterView network, PeerClient client) {
        this.database = database;
        this.network = network;
        this.client = client;
    }

    /** Asks about at most {@link ReplicaStore#MAX_IDS} pins. */
    public Answer askAll(Collection<UUID> pins) {
        List<CompletableFuture<byte[]>> calls = new ArrayList<>();
        network.reachable().forEach(node -> network.url(node).ifPresent(url ->
                calls.add(client.send(node, url, PATH, encode(pins), TIMEOUT, MAX_BYTES))));
        Set<UUID> released = new HashSet<>(here(pins));
        boolean isComplete = network.unreachable().isEmpty();
        for (CompletableFuture<byte[]> call : calls) {
            try {
                released.addAll(decode(Futures.join(call)));
            } catch (ProblemException | PeerFailure _) {
                isComplete = false;
            }
        }
        return new Answer(released, isComplete || !network.isClosed());  // a stranger may never answer
    }

    /** Returns the route through which peers ask this node. */
    public PeerRoute route() {
        return new PeerRoute.Of(PATH, MAX_BYTES, true, (sender, body) -> encode(here(decode(body))));
    }

    private List<UUID> here(Collection<UUID> pins) {
        Object texts = pins.stream().map(UUID::toString).toArray(String[]::new);
        return database.rows(RELEASED, Sql::uuid, texts);
    }

    private static List<ByteBuffer> encode(Collection<UUID> pins) {
        ByteBuffer out = ByteBuffer.allocate(pins.size() * PIN_BYTES);
        pins.forEach(pin -> out.putLong(pin.getMostSignificantBits()).putLong(pin.getLeastSignificantBits()));
        return List.of(out.flip());
    }

    private static List<UUID> decode(byte[] body) {
        if (body.length % PIN_BYTES != 0) {
            throw MALFORMED.because("this is not a list of pins");
        }
        List<UUID> pins = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(body); in.hasRemaining();) {
            pins.add(new UUID(in.getLong(), in.getLong()));
        }
        return pins;
    }
}
