package apidrive.backup.restore;

import static apidrive.common.problem.Problem.NOT_READY;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.write.WriteResult;
import apidrive.cluster.status.Capacity;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.job.Futures;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.connection.DirectoryState;

/**
 * Stores the chunks that {@code restore-backup} sends on the nodes that should have them. The command signs with the
 * key of a closed network, because no token works before the restore ends. The body is BSON: {@code Chunks}, a list of
 * {@link RestoredChunk}. The answer has the reachable {@code Nodes}, and their room for one copy in {@code Slots}.
 */
public final class RestoreRoute {
    public static final String PATH = "/api/peer/restore-chunks";
    /** The most chunks in one call. */
    public static final int MAX_CHUNKS = 32;

    private static final int MAX_BYTES = MAX_CHUNKS * (Chunk.MAX_BYTES + 4_096);

    private final ReplicatedChunks chunks;
    private final ClusterView network;
    private final Supplier<Capacity> capacity;
    private final Supplier<DirectoryState> directory;

    public RestoreRoute(ReplicatedChunks chunks, ClusterView network, Supplier<Capacity> capacity,
            Supplier<DirectoryState> directory) {
        this.chunks = chunks;
        this.network = network;
        this.capacity = capacity;
        this.directory = directory;
    }

    public PeerRoute route() {
        return new PeerRoute.Of(PATH, MAX_BYTES, false, this::handle);
    }

    private List<ByteBuffer> handle(NodeId sender, byte[] body) {
        if (directory.get() != DirectoryState.RESTORING) {
            throw NOT_READY.because("this server does not wait for the restore of a backup");
        }
        List<CompletableFuture<WriteResult>> writes = Format.BSON.readDocument(body).documents("Chunks").stream()
                .map(RestoredChunk::of).map(this::store).toList();
        writes.forEach(Futures::join);
        long nodes = 1 + network.reachable().stream().filter(node -> !node.equals(network.self())).count();
        return List.of(ByteBuffer.wrap(Format.BSON.write(
                new Document().with("Nodes", nodes).with("Slots", capacity.get().total() / Chunk.MAX_BYTES))));
    }

    private CompletableFuture<WriteResult> store(RestoredChunk restored) {
        return chunks.submit(restored.chunk(), chunks.writeConcern(null, null).withDefault(restored.copies()),
                Optional.of(restored.pin()), restored.object());
    }
}
