package apidrive.postgres.raft;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import apidrive.cluster.transport.PeerClient;
import apidrive.common.wire.Document;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.secret.Seal;

/**
 * Calls between the full nodes of one group. Storage nodes can sign peer calls too, so each body is also encrypted
 * with the master key. It names its path, group, sender and receiver; an answer repeats the random id of its request.
 * A call that fails these checks gets an empty answer. Thread-safe.
 */
final class SealedCalls {
    static final String MESSAGE = "/api/peer/raft-message";
    static final String REQUEST = "/api/peer/raft-request";
    static final int MAX_BYTES = 1 << 20;  // five log entries of 64 KiB, after base64 has been applied twice
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final UUID group;
    private final NodeId self;
    private final PeerClient client;
    private final Seal seal;

    SealedCalls(UUID group, NodeId self, PeerClient client, Seal seal) {
        this.group = group;
        this.self = self;
        this.client = client;
        this.seal = seal;
    }

    /** Sends a call. Cancelling the future closes the connection. */
    CompletableFuture<Fields> send(NodeId node, URI url, String path, Document body) {
        String call = UUID.randomUUID().toString();
        List<ByteBuffer> request = seal(address(path, self, node), call, body);
        CompletableFuture<byte[]> sent = client.send(node, url, path, request, TIMEOUT, MAX_BYTES);
        CompletableFuture<Fields> answer = sent.thenApply(bytes -> open(bytes, address("answer", node, self))
                .filter(envelope -> envelope.text("Call").equals(call)).orElseThrow().part("Body"));
        answer.whenComplete((result, failure) -> sent.cancel(true));
        return answer;
    }

    /** Answers a call to {@code path} with the result of {@code handler}. */
    List<ByteBuffer> answer(String path, NodeId sender, byte[] request, Function<Fields, Document> handler) {
        return open(request, address(path, sender, self)).map(envelope ->
                seal(address("answer", self, sender), envelope.text("Call"), handler.apply(envelope.part("Body"))))
                .orElse(List.of());
    }

    private String address(String purpose, NodeId from, NodeId to) {
        return "raft " + group + " " + purpose + " from " + from + " to " + to + " ";
    }

    private List<ByteBuffer> seal(String address, String call, Document body) {
        String text = address + Fields.toBase64(new Document().with("Call", call).with("Body", body));
        return List.of(ByteBuffer.wrap(seal.encrypt(text).getBytes(US_ASCII)));
    }

    private Optional<Fields> open(byte[] sealed, String address) {
        return seal.decrypt(new String(sealed, US_ASCII)).filter(text -> text.startsWith(address))
                .map(text -> Fields.parse(text.substring(address.length())));
    }
}
