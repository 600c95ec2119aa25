package apidrive.directory.features.policy;

import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;

import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.brand.Brand;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.connection.DirectoryConnection;

/**
 * Tells a node of the closed network the policy, while this node uses the directory. The answer is not signed by the
 * directory: it only guards chunks, and a member that could forge it can read and write those itself.
 */
public final class PolicyRoute {
    private static final String PATH = "/api/peer/policy";
    private static final String BRAND_PATH = "/api/peer/brand";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_ANSWER_BYTES = 4_096;
    private static final int MAX_BRAND_BYTES = 3 * Brand.MAX_PICTURE_BYTES;

    private PolicyRoute() {
    }

    /** Asks a peer for the policy, and for the brand if that has changed. Throws like {@link PeerClient#call}. */
    static void learn(Policies policies, PeerClient client, URI peer) {
        Document policy = Format.BSON.readDocument(client.call(peer, PATH, new byte[0], TIMEOUT, MAX_ANSWER_BYTES));
        policies.accept(DrivePolicy.of(policy));
        String version = policy.text(KnownBrand.VERSION).orElse("");  // empty until the peer knows the brand
        if (!version.isEmpty() && !version.equals(policies.brand().version())) {
            policies.brand().accept(
                    Format.BSON.readDocument(client.call(peer, BRAND_PATH, new byte[0], TIMEOUT, MAX_BRAND_BYTES)));
        }
    }

    /** Returns the route that sends the brand. Its content is public. */
    public static PeerRoute ofBrand(Policies policies) {
        return new PeerRoute.Of(BRAND_PATH, 0, false,
                (_, _) -> List.of(ByteBuffer.wrap(Format.BSON.write(policies.brand().toDocument()))));
    }

    /** Returns the route. A new node may call it before it joins, so that its first request finds the policy. */
    public static PeerRoute of(Policies policies, DirectoryConnection directory) {
        return new PeerRoute.Of(PATH, 0, false, (sender, body) -> {
            directory.requireUp();
            Document policy = policies.known().orElseGet(policies::current).toDocument()
                    .with(KnownBrand.VERSION, policies.brand().version());
            return List.of(ByteBuffer.wrap(Format.BSON.write(policy)));
        });
    }
}
