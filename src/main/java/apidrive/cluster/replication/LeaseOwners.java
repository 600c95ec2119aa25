package apidrive.cluster.replication;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.TOO_FEW_SERVERS;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

import apidrive.chunk.postgres.LeaseOwnerTable;
import apidrive.cluster.release.DirectoryEpochs;
import apidrive.cluster.release.DirectorySignature;
import apidrive.cluster.release.DirectorySigner;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.DocumentRpc;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.owner.Owner;
import apidrive.common.owner.Strangers;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.common.wire.NodeId;

/**
 * Counts the leased chunks of each owner on all nodes of a closed network, and removes those of strangers there. In an
 * open network both apply to this node alone. Thread-safe.
 */
public final class LeaseOwners {
    /** Owners in the count of one node. A smaller owner has less than a ten-thousandth of the node's slots. */
    private static final int MAX_OWNERS = 10_000;
    private static final int MAX_ANSWER_BYTES = 2 << 20;
    private static final int MAX_CALL_BYTES = 1_024;
    private static final DocumentRpc COUNT =
            new DocumentRpc("/api/peer/count-leases", Duration.ofSeconds(10), MAX_CALL_BYTES, MAX_ANSWER_BYTES);
    private static final DocumentRpc REMOVE =
            new DocumentRpc("/api/peer/remove-leases", Duration.ofSeconds(30), MAX_CALL_BYTES, MAX_ANSWER_BYTES);

    private final LeaseOwnerTable table;
    private final ClusterView network;
    private final PeerClient client;
    private final DirectoryEpochs epochs;
    private final int copies;

    /** {@code copies} is the default number of copies of a chunk. */
    public LeaseOwners(LeaseOwnerTable table, ClusterView network, PeerClient client, DirectoryEpochs epochs,
            int copies) {
        this.table = table;
        this.network = network;
        this.client = client;
        this.epochs = epochs;
        this.copies = copies;
    }

    /** The routes that peers call. A removal needs the directory's signature, which names the receiver. */
    public List<PeerRoute> routes() {
        return !network.isClosed() ? List.of()
                : List.of(COUNT.route(_ -> countHere()), REMOVE.route(this::removeHere));
    }

    /** Whether this node has a copy of the chunk that counts against the owner, with all requested copies. */
    public boolean has(Owner owner, ChunkId id, int requested) {
        return table.has(owner, id, requested);
    }

    /** Returns the most that a chunk with this many copies adds to the {@link #count}, in bytes; at least one slot. */
    public long bytesOfChunk(int requested) {
        return (long) Chunk.MAX_BYTES * Math.max(copies, Math.min(requested, network.size())) / copies;
    }

    /** Whether a write that asks for this many copies gets more than the default number, with the present nodes. */
    public boolean isAboveDefault(int requested) {
        return Math.min(requested, network.size()) > copies;
    }

    /**
     * Returns the chunks of each owner by its id, and those of {@link Owner#STRANGERS}: the copies on the nodes that
     * answer, divided by the default number of copies. So a chunk with more copies counts more. The result is at
     * least the count of each node, because a client can choose chunks whose only copies all go to one node.
     */
    public Map<String, LeaseOwnerTable.Count> count() {
        List<CompletableFuture<Optional<Document>>> calls = peers().stream()
                .map(peer -> COUNT.send(client, network, peer, new Document())
                        .handle((answer, failure) -> Optional.ofNullable(answer))).toList();
        Map<String, LeaseOwnerTable.Count> sums = new HashMap<>(table.count(MAX_OWNERS));
        Map<String, LeaseOwnerTable.Count> largest = new HashMap<>(sums);
        List<Document> answers = calls.stream().map(CompletableFuture::join).flatMap(Optional::stream).toList();
        for (Document answer : answers) {
            for (Object item : answer.get("Owners", List.class).orElse(List.of())) {
                Document owner = (Document) item;
                String id = owner.text("Id").orElseThrow();
                LeaseOwnerTable.Count count = new LeaseOwnerTable.Count(owner.number("Chunks").orElseThrow(),
                        owner.number("Bytes").orElseThrow());
                sums.merge(id, count, LeaseOwnerTable.Count::plus);
                largest.merge(id, count, LeaseOwnerTable.Count::max);
            }
        }
        int each = Math.min(copies, 1 + answers.size());
        sums.replaceAll((id, sum) -> new LeaseOwnerTable.Count(Math.ceilDiv(sum.chunks(), each), sum.bytes() / each)
                .max(largest.get(id)));
        return sums;
    }

    /**
     * Removes the leases of strangers like {@link LeaseOwnerTable#remove}, on all nodes that answer. Then throws
     * TOO_FEW_SERVERS if there are others; their copies keep their owners, and spread again when they return.
     */
    public void remove(Strangers strangers, DirectorySigner directory) {
        inBatches(after -> table.remove(strangers, after));
        int missed = network.isClosed() ? network.unreachable().size() : 0;
        for (NodeId peer : peers()) {
            try {
                inBatches(after -> removeOn(peer, strangers, after, directory));
            } catch (CompletionException _) {
                missed++;
            }
        }
        if (missed > 0) {
            throw TOO_FEW_SERVERS.because("all else was removed, but single chunks remain on the servers that do not "
                    + "answer (" + missed + "); repeat this when they are back");
        }
    }

    private Optional<ChunkId> removeOn(NodeId peer, Strangers strangers, ChunkId after, DirectorySigner directory) {
        DirectorySignature signature = DirectorySignature.sign(directory, DirectorySignature.Purpose.LEASE_REMOVAL,
                message(peer, strangers));
        Document request = new Document().with("First", strangers.first()).with("Last", strangers.last())
                .with("After", after).with("Signature", signature.encoded());
        return REMOVE.send(client, network, peer, request).join().id("Next");
    }

    private Document countHere() {
        return new Document().with("Owners", table.count(MAX_OWNERS).entrySet().stream()
                .map(owner -> new Document().with("Id", owner.getKey()).with("Chunks", owner.getValue().chunks())
                        .with("Bytes", owner.getValue().bytes())).toList());
    }

    private Document removeHere(Document call) {
        DirectorySignature signature = DirectorySignature.decode(call.bytes("Signature").orElse(new byte[0]));
        if (!epochs.ownDirectory().equals(Optional.of(signature.directory()))) {
            throw FORBIDDEN.because("the removal is not from the directory of this drive");
        }
        Strangers strangers = new Strangers(call.text("First").orElse(""), call.text("Last").orElse(""));
        signature.verify(DirectorySignature.Purpose.LEASE_REMOVAL, message(network.self(), strangers));
        epochs.requireCurrent(signature);
        return new Document().with("Next",
                table.remove(strangers, call.id("After").orElse(ChunkId.LOWEST)).orElse(null));
    }

    private List<NodeId> peers() {
        return network.reachable().stream().filter(node -> network.isClosed() && !node.equals(network.self()))
                .toList();
    }

    private static void inBatches(Function<ChunkId, Optional<ChunkId>> batch) {
        Optional<ChunkId> after = Optional.of(ChunkId.LOWEST);
        while (after.isPresent()) {
            after = batch.apply(after.get());
        }
    }

    private static byte[] message(NodeId receiver, Strangers strangers) {
        return (receiver + "\n" + strangers.first() + "\n" + strangers.last()).getBytes(UTF_8);
    }
}
