package apidrive.cluster.replication.rpc;

import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

import apidrive.chunk.BlockList;
import apidrive.cluster.release.Release;
import apidrive.cluster.replication.replica.HintAck;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;

/**
 * The calls of {@link ReplicaStore} as routes below {@code /api/peer/}. Each reads the body of a request, and writes
 * that of the answer.
 */
public enum ReplicaRpc {
    STORE(ReplicaEncoder.maxBytes(ReplicaStore.MAX_CHUNKS), body -> {
        List<Replica> replicas = body.replicas(ReplicaStore.MAX_CHUNKS);
        return replicaStore -> new ReplicaEncoder().answers(replicaStore.store(replicas));
    }),
    FETCH(16 * 1024, body -> {
        boolean forClient = body.flag();
        List<ChunkId> ids = body.ids(ReplicaStore.MAX_CHUNKS);
        return replicaStore -> new ReplicaEncoder().replicas(replicaStore.fetch(ids, forClient).values());
    }),
    LEASES(256 * 1024, body -> {
        List<ChunkId> ids = body.ids(ReplicaStore.MAX_IDS);
        return replicaStore -> new ReplicaEncoder().leases(replicaStore.leases(ids));
    }),
    SUMMARIES(4 * 1024 * 1024, body -> {
        List<IdPrefix> within = body.prefixes();
        int bits = (int) body.number();
        if (bits < 0 || bits > IdPrefix.MAX_BITS
                || within.stream().anyMatch(prefix -> prefix.bits() > bits || bits - prefix.bits() > 20)) {
            throw MALFORMED.because("these partitions cannot be divided into prefixes of " + bits + " bits");
        }
        return replicaStore -> new ReplicaEncoder().summaries(replicaStore.summaries(within, bits));
    }),
    LIST(4 * 1024 * 1024, body -> {
        List<IdPrefix> within = body.prefixes();
        ChunkId after = only(body.ids(1));
        return replicaStore -> new ReplicaEncoder().leases(replicaStore.list(within, after));
    }),
    RENEW(256 * 1024, body -> {
        List<LeaseInfo> leases = body.leases(ReplicaStore.MAX_IDS);
        return withEmptyAnswer(replicaStore -> replicaStore.renew(leases));
    }),
    OWNERS(256 * 1024, body -> {
        Map<ChunkId, Set<String>> owners = body.ownersByChunk(ReplicaStore.MAX_OWNED);
        return replicaStore -> new ReplicaEncoder().ids(replicaStore.addOwners(owners));
    }),
    PIN(256 * 1024, body -> {
        Map<ChunkId, Set<UUID>> pins = body.pinsByChunk(ReplicaStore.MAX_IDS);
        return replicaStore -> new ReplicaEncoder().ids(replicaStore.pin(pins));
    }),
    PINS(256, body -> {
        ChunkId id = only(body.ids(1));
        UUID after = only(body.pins(1));
        return replicaStore -> new ReplicaEncoder().pins(replicaStore.pins(id, after));
    }),
    BLOCK(ReplicaStore.MAX_IDS * ReplicaEncoder.BLOCK + ReplicaEncoder.FRAME, body -> {
        List<BlockList.Entry> entries = body.blocks(ReplicaStore.MAX_IDS);
        return withEmptyAnswer(replicaStore -> replicaStore.block(entries));
    }),
    BLOCKS(256, body -> {
        ChunkId after = body.ids(1).stream().findFirst().orElse(ChunkId.LOWEST);
        return replicaStore -> new ReplicaEncoder().blocks(replicaStore.blocks(after));
    }),
    RELEASE(256 * 1024, body -> {
        Release release = body.release(ReplicaStore.MAX_IDS);
        return withEmptyAnswer(replicaStore -> replicaStore.release(release));
    }),
    RELEASED(256 * 1024, body -> {
        List<UUID> pins = body.pins(ReplicaStore.MAX_IDS);
        return replicaStore -> new ReplicaEncoder().release(replicaStore.released(pins));
    }),
    ACKNOWLEDGE(256 * 1024, body -> {
        List<HintAck> acks = body.hintAcks(ReplicaStore.MAX_IDS);
        return withEmptyAnswer(replicaStore -> replicaStore.acknowledgeHints(acks));
    });

    private final int maxBytes;
    private final Function<ReplicaDecoder, Function<ReplicaStore, ReplicaEncoder>> call;

    ReplicaRpc(int maxBytes, Function<ReplicaDecoder, Function<ReplicaStore, ReplicaEncoder>> call) {
        this.maxBytes = maxBytes;
        this.call = call;
    }

    /** Returns the path relative to the servlet context. */
    public String path() {
        return "/api/peer/" + LowerCase.of(name());
    }

    /** Returns the route through which peers call {@code replicaStore}. */
    public PeerRoute route(ReplicaStore replicaStore) {
        return new PeerRoute.Of(path(), maxBytes, true, (sender, body) -> answer(replicaStore, body));
    }

    /**
     * Decodes a request, runs it on {@code replicaStore} and encodes the answer. Throws MALFORMED for a bad body, and
     * passes on the store's exceptions.
     */
    public List<ByteBuffer> answer(ReplicaStore replicaStore, byte[] body) {
        ReplicaDecoder reader = new ReplicaDecoder(body);
        Function<ReplicaStore, ReplicaEncoder> request = call.apply(reader);
        reader.requireEnd();
        return request.apply(replicaStore).parts();
    }

    private static Function<ReplicaStore, ReplicaEncoder> withEmptyAnswer(Consumer<ReplicaStore> call) {
        return replicaStore -> {
            call.accept(replicaStore);
            return new ReplicaEncoder();
        };
    }

    private static <T> T only(List<T> items) {
        return items.stream().findFirst().orElseThrow(() -> MALFORMED.because("an id is missing"));
    }
}
