package apidrive.directory.features.policy;

import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;

import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.connection.DirectoryConnection;

/**
 * Tells a node of the closed network the policy, while this node uses the directory. The answer is not signed by the
 * directory: it only guards chunks, and a member that could forge it can read and write those itself.
 */
public record PolicyRoute(Policies policies, DirectoryConnection directory) implements PeerRoute {
    private static final String PATH = "/api/peer/policy";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_ANSWER_BYTES = 4_096;

    /** Asks a peer. Throws what {@link PeerClient#call} throws. */
    static DrivePolicy ask(PeerClient client, URI peer) {
        return DrivePolicy.of(
                Format.BSON.readDocument(client.call(peer, PATH, new byte[0], TIMEOUT, MAX_ANSWER_BYTES)));
    }

    @Override
    public String path() {
        return PATH;
    }

    @Override
    public int maxBytes() {
        return 0;
    }

    /** A new node asks before it joins, so that its first request already finds the policy. */
    @Override
    public boolean isForMembers() {
        return false;
    }

    @Override
    public List<ByteBuffer> handle(NodeId sender, byte[] body) {
        directory.requireUp();
        return List.of(ByteBuffer.wrap(Format.BSON.write(policies.known().orElseGet(policies::current).toDocument())));
    }
}
