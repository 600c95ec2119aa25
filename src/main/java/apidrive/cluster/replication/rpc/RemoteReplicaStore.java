package apidrive.cluster.replication.rpc;

import static apidrive.cluster.replication.rpc.ReplicaEncoder.FRAME;
import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import apidrive.chunk.BlockList;
import apidrive.chunk.Summary;
import apidrive.cluster.release.Release;
import apidrive.cluster.replication.replica.HintAck;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;

/** The chunks of another node, over HTTP. Chunks that were not requested are ignored. */
public final class RemoteReplicaStore implements ReplicaStore {
    /**
     * Sends a body to the node, and returns the body of its answer, of at most {@code maxBytes}. Throws
     * ProblemException.
     */
    public interface Call {
        byte[] post(ReplicaRpc route, List<ByteBuffer> body, int maxBytes);

        /**
         * Sends like {@link #post}, without waiting. The future fails with the exception that {@link #post} would
         * throw.
         */
        default CompletableFuture<byte[]> send(ReplicaRpc route, List<ByteBuffer> body, int maxBytes) {
            try {
                return CompletableFuture.completedFuture(post(route, body, maxBytes));
            } catch (ProblemException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
    }

    private static final int ENTRY = 48;  // bytes of an id with its lease, or of a summary, at most
    private static final int MAX_SUMMARIES = 1 << 18;

    private final Call call;

    public RemoteReplicaStore(Call call) {
        this.call = call;
    }

    @Override
    public List<Optional<Problem>> store(List<Replica> replicas) {
        return answers(replicas.size(), call.post(ReplicaRpc.STORE, new ReplicaEncoder().replicas(replicas).parts(),
                replicas.size() * FRAME + FRAME));
    }

    @Override
    public CompletableFuture<List<Optional<Problem>>> storeAsync(List<Replica> replicas) {
        return call.send(ReplicaRpc.STORE, new ReplicaEncoder().replicas(replicas).parts(),
                replicas.size() * FRAME + FRAME).thenApply(answer -> answers(replicas.size(), answer));
    }

    @Override
    public void acknowledgeHints(List<HintAck> copies) {
        call.post(ReplicaRpc.ACKNOWLEDGE, new ReplicaEncoder().hintAcks(copies).parts(), FRAME);
    }

    @Override
    public Map<ChunkId, Replica> fetch(Collection<ChunkId> ids, boolean forClient) {
        return decodeRequested(ids, call.post(ReplicaRpc.FETCH, new ReplicaEncoder().flag(forClient).ids(ids).parts(),
                ReplicaEncoder.maxBytes(ids.size())));
    }

    @Override
    public CompletableFuture<Map<ChunkId, Replica>> fetchAsync(Collection<ChunkId> ids, boolean forClient) {
        return call.send(ReplicaRpc.FETCH, new ReplicaEncoder().flag(forClient).ids(ids).parts(),
                ReplicaEncoder.maxBytes(ids.size())).thenApply(answer -> decodeRequested(ids, answer));
    }

    @Override
    public List<LeaseInfo> leases(Collection<ChunkId> ids) {
        return new ReplicaDecoder(call.post(ReplicaRpc.LEASES, new ReplicaEncoder().ids(ids).parts(),
                ids.size() * ENTRY + FRAME)).leases(ids.size());
    }

    @Override
    public List<Summary> summaries(Collection<IdPrefix> within, int bits) {
        return new ReplicaDecoder(call.post(ReplicaRpc.SUMMARIES,
                new ReplicaEncoder().prefixes(within).number(bits).parts(),
                MAX_SUMMARIES * ENTRY)).summaries(bits);
    }

    @Override
    public List<LeaseInfo> list(Collection<IdPrefix> within, ChunkId after) {
        return new ReplicaDecoder(call.post(ReplicaRpc.LIST,
                new ReplicaEncoder().prefixes(within).ids(List.of(after)).parts(),
                MAX_IDS * ENTRY + FRAME)).leases(MAX_IDS);
    }

    @Override
    public void renew(List<LeaseInfo> leases) {
        call.post(ReplicaRpc.RENEW, new ReplicaEncoder().leases(leases).parts(), FRAME);
    }

    @Override
    public Set<ChunkId> addOwners(Map<ChunkId, Set<String>> owners) {
        byte[] answer = call.post(ReplicaRpc.OWNERS, new ReplicaEncoder().ownersByChunk(owners).parts(),
                owners.size() * ENTRY + FRAME);
        return new HashSet<>(new ReplicaDecoder(answer).ids(owners.size()));
    }

    @Override
    public Set<ChunkId> pin(Map<ChunkId, Set<UUID>> pins) {
        byte[] answer = call.post(ReplicaRpc.PIN, new ReplicaEncoder().pinsByChunk(pins).parts(),
                pins.size() * ENTRY + FRAME);
        return new HashSet<>(new ReplicaDecoder(answer).ids(pins.size()));
    }

    @Override
    public Set<UUID> pins(ChunkId id, UUID after) {
        byte[] answer = call.post(ReplicaRpc.PINS, new ReplicaEncoder().ids(List.of(id)).pins(List.of(after)).parts(),
                MAX_IDS * ENTRY + FRAME);
        return new LinkedHashSet<>(new ReplicaDecoder(answer).pins(MAX_IDS));
    }

    @Override
    public void block(List<BlockList.Entry> entries) {
        call.post(ReplicaRpc.BLOCK, new ReplicaEncoder().blocks(entries).parts(), FRAME);
    }

    @Override
    public List<BlockList.Entry> blocks(ChunkId after) {
        return new ReplicaDecoder(call.post(ReplicaRpc.BLOCKS, new ReplicaEncoder().ids(List.of(after)).parts(),
                MAX_IDS * ReplicaEncoder.BLOCK + FRAME)).blocks(MAX_IDS);
    }

    @Override
    public void release(Release release) {
        call.post(ReplicaRpc.RELEASE, new ReplicaEncoder().release(release).parts(), FRAME);
    }

    @Override
    public Release released(List<UUID> pins) {
        byte[] answer = call.post(ReplicaRpc.RELEASED, new ReplicaEncoder().pins(pins).parts(),
                pins.size() * ENTRY + FRAME);
        return new ReplicaDecoder(answer).release(pins.size());
    }

    private static Map<ChunkId, Replica> decodeRequested(Collection<ChunkId> ids, byte[] answer) {
        Map<ChunkId, Replica> found = new HashMap<>();
        for (Replica replica : new ReplicaDecoder(answer).replicas(ids.size())) {
            if (ids.contains(replica.chunk().id())) {  // the id is computed from the bytes
                found.put(replica.chunk().id(), replica);
            }
        }
        return found;
    }

    private static List<Optional<Problem>> answers(int count, byte[] body) {
        List<Optional<Problem>> answers = new ReplicaDecoder(body).answers(count);
        if (answers.size() != count) {
            throw MALFORMED.because(answers.size() + " answers to " + count + " chunks");
        }
        return answers;
    }
}
