package apidrive.directory.features.policy;

import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;

import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.wire.Format;
import apidrive.directory.base.connection.DirectoryConnection;

/**
 * Tells a node of the closed network the policy, while this node uses the directory. The answer is not signed by the
 * directory: it only guards chunks, and a member that could forge it can read and write those itself.
 */
public final class PolicyRoute {
    private static final String PATH = "/api/peer/policy";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_ANSWER_BYTES = 4_096;

    private PolicyRoute() {
    }

    /** Asks a peer. Throws what {@link PeerClient#call} throws. */
    static DrivePolicy ask(PeerClient client, URI peer) {
        return DrivePolicy.of(
                Format.BSON.readDocument(client.call(peer, PATH, new byte[0], TIMEOUT, MAX_ANSWER_BYTES)));
    }

    /** Returns the route. A new node may call it before it joins, so that its first request finds the policy. */
    public static PeerRoute of(Policies policies, DirectoryConnection directory) {
        return new PeerRoute.Of(PATH, 0, false, (sender, body) -> {
            directory.requireUp();
            DrivePolicy policy = policies.known().orElseGet(policies::current);
            return List.of(ByteBuffer.wrap(Format.BSON.write(policy.toDocument())));
        });
    }
}
