package apidrive.cluster.replication.replica;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;

/** A call between members whose request and answer are one BSON document each. */
public record DocumentRpc(String path, Duration timeout, int maxRequestBytes, int maxAnswerBytes) {
    /** Returns the route that answers this call. */
    public PeerRoute route(UnaryOperator<Document> answer) {
        return new PeerRoute.Of(path, maxRequestBytes, true,
                (sender, body) -> encode(answer.apply(Format.BSON.readDocument(body))));
    }

    /**
     * Calls a member, and never throws. The future fails like that of {@link PeerClient#send}, or with NOT_FOUND if
     * the member has left, or with MALFORMED; always within a {@code CompletionException}.
     */
    public CompletableFuture<Document> send(PeerClient client, ClusterView network, NodeId peer, Document request) {
        return CompletableFuture.completedFuture(peer).thenApply(network::requireUrl)
                .thenCompose(url -> client.send(peer, url, path, encode(request), timeout, maxAnswerBytes))
                .thenApply(Format.BSON::readDocument);
    }

    private static List<ByteBuffer> encode(Document document) {
        return List.of(ByteBuffer.wrap(Format.BSON.write(document)));
    }
}
