package apidrive.object;

import static apidrive.common.problem.Problem.CHUNK_UNAVAILABLE;
import static apidrive.common.problem.Problem.MALFORMED;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.chunk.postgres.ObjectTable;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.DocumentRpc;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.NodeId;
import com.google.common.collect.Sets;

/**
 * Finds objects on other nodes by their hashes. In an open network, where each node has its own directory, it also
 * deletes objects there. Thread-safe.
 */
public final class ObjectPeers {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final int MAX_BYTES = 8_192;  // of a call or an answer
    private static final DocumentRpc FIND = new DocumentRpc("/api/peer/find-object", TIMEOUT, MAX_BYTES, MAX_BYTES);
    private static final DocumentRpc DELETE =
            new DocumentRpc("/api/peer/delete-object", TIMEOUT, MAX_BYTES, MAX_BYTES);

    private final ObjectTable table;
    private final ObjectPins pins;
    private final ClusterView cluster;
    private final PeerClient client;
    private final int copies;

    /** {@code copies} is the default number of copies of a chunk. */
    public ObjectPeers(ObjectTable table, ObjectPins pins, ClusterView cluster, PeerClient client, int copies) {
        this.table = table;
        this.pins = pins;
        this.cluster = cluster;
        this.client = client;
        this.copies = copies;
    }

    /** The routes that peers call. A peer deletes only with an uploader's proof, and never in a closed network. */
    public List<PeerRoute> routes() {
        PeerRoute find = FIND.route(body -> {
            String text = body.text("Object").orElse("");
            Optional<ChunkId> root = ChunkId.parse(text);
            Optional<StoredObject> found = root.isPresent()
                    ? Optional.ofNullable(table.find(root.stream().toList()).get(root.get()))
                    : ObjectDigests.parseHash(text).flatMap(table::find);
            return found.map(ObjectDocument::of).orElseGet(Document::new);
        });
        PeerRoute delete = DELETE.route(body -> {
            ChunkId root = body.id("Root").orElseThrow(() -> MALFORMED.because("Root is missing"));
            List<?> proofs = body.get("Uploaders", List.class).orElse(List.of());
            ObjectPins.Selection selected = new ObjectPins.Selection(root, false,
                    proofs.stream().map(String::valueOf).filter(proof -> Digest.parse(proof).isPresent()).toList());
            Optional<Instant> until = body.text("Until").map(Instant::parse);
            until.ifPresent(time -> pins.delete(selected, time));
            return new Document().with("StoredAt", pins.storedAt(selected).map(Instant::toString).orElse(null));
        });
        return cluster.isClosed() ? List.of(find) : List.of(find, delete);
    }

    /**
     * Asks the peers for the object with this hash or root. Throws CHUNK_UNAVAILABLE if it is not found and so many
     * peers do not answer that every copy of the root could be on them. Before that, it calls those peers directly,
     * because gossip can take a slow node for dead.
     */
    public Optional<StoredObject> find(String text) {
        Collection<NodeId> reachable = cluster.reachable();
        Set<NodeId> silent = Sets.newConcurrentHashSet(cluster.unreachable());
        Optional<StoredObject> found = ask(reachable, text, silent);
        if (found.isEmpty() && silent.size() >= copies) {
            found = ask(List.copyOf(silent), text, silent);
        }
        if (found.isEmpty() && silent.size() >= copies) {
            throw CHUNK_UNAVAILABLE.because(silent.size() + " servers that may have the object do not answer", RETRY);
        }
        return found;
    }

    /** Asks nodes in parallel until one has the object, and records in {@code silent} which do not answer. */
    private Optional<StoredObject> ask(Collection<NodeId> nodes, String text, Set<NodeId> silent) {
        CompletableFuture<Optional<StoredObject>> first = new CompletableFuture<>();
        AtomicInteger pending = new AtomicInteger(nodes.size());
        for (NodeId node : nodes) {
            call(node, FIND, new Document().with("Object", text)).thenApply(ObjectPeers::object)
                    .whenComplete((found, failure) -> {
                if (failure != null) {
                    silent.add(node);
                } else if (found.filter(object -> matches(object, text)).isPresent()) {
                    first.complete(found);
                } else {
                    silent.remove(node);
                }
                if (pending.decrementAndGet() == 0) {
                    first.complete(Optional.empty());
                }
            });
        }
        return nodes.isEmpty() ? Optional.empty() : await(first);
    }

    private static Optional<StoredObject> object(Document answer) {
        return answer.members().isEmpty() ? Optional.empty() : Optional.of(ObjectDocument.read(answer));
    }

    private static boolean matches(StoredObject object, String text) {
        ObjectDigests digests = object.digests();
        return text.equals(object.id().toString())
                || List.of(digests.sha1(), digests.sha256(), digests.sha512()).contains(Optional.of(text));
    }

    /** Whether peers can be trusted, which is the case in a closed network: they all have the shared key. */
    public boolean areTrusted() {
        return cluster.isClosed();
    }

    /**
     * Deletes an object that these uploaders stored without a path, in this node's directory and, in an open network,
     * in those of all reachable peers. Returns false if none of the uploaders stored it. Throws CHUNK_UNAVAILABLE if
     * an unreachable peer leaves that uncertain.
     *
     * @param isAll whether to delete it for all uploaders in this node's directory, as an administrator may
     */
    public boolean delete(ChunkId root, List<Uploader> uploaders, boolean isAll) {
        ObjectPins.Selection selected = new ObjectPins.Selection(root, isAll,
                uploaders.stream().map(uploader -> uploader.proof(root)).toList());
        AtomicInteger deleted = new AtomicInteger();
        pins.storedAt(selected).ifPresent(time -> deleted.addAndGet(pins.delete(selected, time)));
        if (cluster.isClosed()) {
            return deleted.get() > 0;
        }
        AtomicInteger unreachable = new AtomicInteger(cluster.unreachable().size());
        await(CompletableFuture.allOf(cluster.reachable().stream().map(node -> deleteOn(node, selected)
                .handle((isDeleted, failure) -> failure != null ? unreachable.incrementAndGet()
                        : deleted.addAndGet(isDeleted ? 1 : 0)))
                .toArray(CompletableFuture[]::new)));
        boolean isUncertain = deleted.get() == 0 && unreachable.get() > 0;
        if (isUncertain && exists(root)) {
            throw CHUNK_UNAVAILABLE.because("the server through which the object was stored does not answer", RETRY);
        }
        return deleted.get() > 0;
    }

    private boolean exists(ChunkId root) {
        return !table.find(List.of(root)).isEmpty() || find(root.toString()).isPresent();
    }

    /**
     * Asks the peer for the time of the latest upload, then deletes only the uploads up to that time. A delayed
     * request therefore cannot delete a later upload of the same bytes.
     */
    private CompletableFuture<Boolean> deleteOn(NodeId node, ObjectPins.Selection selected) {
        Document request = new Document().with("Root", selected.root()).with("Uploaders", selected.proofs());
        return call(node, DELETE, request).thenCompose(answer -> {
            Optional<String> storedAt = answer.text("StoredAt");
            return storedAt.isEmpty() ? CompletableFuture.completedFuture(false)
                    : call(node, DELETE, request.with("Until", storedAt.get())).thenApply(_ -> true);
        });
    }

    private CompletableFuture<Document> call(NodeId node, DocumentRpc rpc, Document body) {
        return rpc.send(client, cluster, node, body);
    }

    private static <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.get(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw CHUNK_UNAVAILABLE.because("a server does not answer", RETRY, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CHUNK_UNAVAILABLE.because("this node is stopping", RETRY, e);
        }
    }
}
