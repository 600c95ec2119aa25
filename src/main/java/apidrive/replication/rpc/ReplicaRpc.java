package apidrive.replication.rpc;

import static apidrive.problem.Problem.MALFORMED;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

import apidrive.chunk.BlockList;
import apidrive.peer.transport.PeerRoute;
import apidrive.replication.replica.HintAck;
import apidrive.replication.replica.LeaseInfo;
import apidrive.replication.replica.Replica;
import apidrive.replication.replica.ReplicaStore;
import apidrive.wire.ChunkId;
import apidrive.wire.IdPrefix;
import apidrive.wire.NodeId;

/**
 * The calls of {@link ReplicaStore} as routes below {@code /api/peer/}. Each reads the body of a request, and writes that of
 * the answer.
 */
public enum ReplicaRpc {
    KEEP(RemoteReplicaStore.mostBytes(ReplicaStore.MAX_CHUNKS), body -> {
        List<Replica> replicas = body.replicas(ReplicaStore.MAX_CHUNKS);
        return shelf -> new ReplicaEncoder().answers(shelf.keep(replicas));
    }),
    FETCH(16 * 1024, body -> {
        boolean forUser = body.flag();
        List<ChunkId> ids = body.ids(ReplicaStore.MAX_CHUNKS);
        return shelf -> new ReplicaEncoder().replicas(shelf.fetch(ids, forUser).values());
    }),
    HELD(256 * 1024, body -> {
        List<ChunkId> ids = body.ids(ReplicaStore.MAX_IDS);
        return shelf -> new ReplicaEncoder().leased(shelf.held(ids));
    }),
    SUMMARIES(4 * 1024 * 1024, body -> {
        List<IdPrefix> within = body.prefixes();
        int bits = (int) body.number();
        if (bits < 0 || bits > IdPrefix.MAX_BITS
                || within.stream().anyMatch(prefix -> prefix.bits() > bits || bits - prefix.bits() > 20)) {
            throw MALFORMED.because("no parts of these parts have " + bits + " bits");
        }
        return shelf -> new ReplicaEncoder().summaries(shelf.summaries(within, bits));
    }),
    LIST(4 * 1024 * 1024, body -> {
        List<IdPrefix> within = body.prefixes();
        ChunkId after = only(body.ids(1));
        return shelf -> new ReplicaEncoder().leased(shelf.list(within, after));
    }),
    RENEW(256 * 1024, body -> {
        List<LeaseInfo> leases = body.leased(ReplicaStore.MAX_IDS);
        return done(shelf -> shelf.renew(leases));
    }),
    PIN(256 * 1024, body -> {
        Map<ChunkId, Set<UUID>> pins = body.pinned(ReplicaStore.MAX_IDS);
        return shelf -> new ReplicaEncoder().ids(shelf.pin(pins));
    }),
    PINS(256, body -> {
        ChunkId id = only(body.ids(1));
        UUID after = only(body.pins(1));
        return shelf -> new ReplicaEncoder().pins(shelf.pins(id, after));
    }),
    BLOCK(256 * 1024, body -> {
        List<BlockList.Entry> entries = body.blocks(ReplicaStore.MAX_IDS);
        return done(shelf -> shelf.block(entries));
    }),
    BLOCKS(256, body -> {
        ChunkId after = body.ids(1).stream().findFirst().orElse(ChunkId.LOWEST);
        return shelf -> new ReplicaEncoder().blocks(shelf.blocks(after));
    }),
    RELEASE(256 * 1024, body -> {
        List<UUID> pins = body.pinsOfSender(ReplicaStore.MAX_IDS);
        return done(shelf -> shelf.release(pins));
    }),
    RELEASED(256 * 1024, body -> {
        List<UUID> pins = body.pins(ReplicaStore.MAX_IDS);
        return shelf -> new ReplicaEncoder().pins(shelf.released(pins));
    }),
    MADE(256 * 1024, body -> {
        List<HintAck> made = body.made(ReplicaStore.MAX_IDS);
        return done(shelf -> shelf.made(made));
    });

    private final int mostBytes;
    private final Function<ReplicaDecoder, Function<ReplicaStore, ReplicaEncoder>> call;

    ReplicaRpc(int mostBytes, Function<ReplicaDecoder, Function<ReplicaStore, ReplicaEncoder>> call) {
        this.mostBytes = mostBytes;
        this.call = call;
    }

    /** Returns the path below the context. */
    public String path() {
        return "/api/peer/" + name().toLowerCase(Locale.ROOT);
    }

    /** Returns the route by which peers call {@code shelf}. */
    public PeerRoute to(ReplicaStore shelf) {
        return new PeerRoute.Of(path(), mostBytes, true, (sender, body) -> answer(shelf, sender, body));
    }

    /** Returns the answer of {@code shelf} to the body. Throws MALFORMED, and what the shelf throws. */
    public List<ByteBuffer> answer(ReplicaStore shelf, NodeId sender, byte[] body) {
        ReplicaDecoder reader = new ReplicaDecoder(body, Optional.of(sender));
        Function<ReplicaStore, ReplicaEncoder> read = call.apply(reader);
        reader.end();
        return read.apply(shelf).parts();
    }

    private static Function<ReplicaStore, ReplicaEncoder> done(Consumer<ReplicaStore> call) {
        return shelf -> {
            call.accept(shelf);
            return new ReplicaEncoder();
        };
    }

    private static <T> T only(List<T> items) {
        return items.stream().findFirst().orElseThrow(() -> MALFORMED.because("an id is missing"));
    }
}
