package apidrive.repair;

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
import apidrive.peer.PeerRoute;
import apidrive.wire.ChunkId;
import apidrive.wire.IdPrefix;
import apidrive.wire.NodeId;

/**
 * The calls of {@link Shelf} as routes below {@code /api/peer/}. Each reads the body of a request, and writes that of
 * the answer.
 */
public enum ShelfRoute {
    KEEP(RemoteShelf.mostBytes(Shelf.MAX_CHUNKS), body -> {
        List<Replica> replicas = body.replicas(Shelf.MAX_CHUNKS);
        return shelf -> new ShelfWriter().answers(shelf.keep(replicas));
    }),
    FETCH(16 * 1024, body -> {
        boolean forUser = body.flag();
        List<ChunkId> ids = body.ids(Shelf.MAX_CHUNKS);
        return shelf -> new ShelfWriter().replicas(shelf.fetch(ids, forUser).values());
    }),
    HELD(256 * 1024, body -> {
        List<ChunkId> ids = body.ids(Shelf.MAX_IDS);
        return shelf -> new ShelfWriter().leased(shelf.held(ids));
    }),
    SUMMARIES(4 * 1024 * 1024, body -> {
        List<IdPrefix> within = body.prefixes();
        int bits = (int) body.number();
        if (bits < 0 || bits > IdPrefix.MAX_BITS
                || within.stream().anyMatch(prefix -> prefix.bits() > bits || bits - prefix.bits() > 20)) {
            throw MALFORMED.because("no parts of these parts have " + bits + " bits");
        }
        return shelf -> new ShelfWriter().summaries(shelf.summaries(within, bits));
    }),
    LIST(4 * 1024 * 1024, body -> {
        List<IdPrefix> within = body.prefixes();
        ChunkId after = only(body.ids(1));
        return shelf -> new ShelfWriter().leased(shelf.list(within, after));
    }),
    RENEW(256 * 1024, body -> {
        List<Leased> leases = body.leased(Shelf.MAX_IDS);
        return done(shelf -> shelf.renew(leases));
    }),
    PIN(256 * 1024, body -> {
        Map<ChunkId, Set<UUID>> pins = body.pinned(Shelf.MAX_IDS);
        return shelf -> new ShelfWriter().ids(shelf.pin(pins));
    }),
    PINS(256, body -> {
        ChunkId id = only(body.ids(1));
        UUID after = only(body.pins(1));
        return shelf -> new ShelfWriter().pins(shelf.pins(id, after));
    }),
    BLOCK(256 * 1024, body -> {
        List<BlockList.Entry> entries = body.blocks(Shelf.MAX_IDS);
        return done(shelf -> shelf.block(entries));
    }),
    BLOCKS(256, body -> {
        ChunkId after = body.ids(1).stream().findFirst().orElse(ChunkId.LOWEST);
        return shelf -> new ShelfWriter().blocks(shelf.blocks(after));
    }),
    RELEASE(256 * 1024, body -> {
        List<UUID> pins = body.pinsOfSender(Shelf.MAX_IDS);
        return done(shelf -> shelf.release(pins));
    }),
    RELEASED(256 * 1024, body -> {
        List<UUID> pins = body.pins(Shelf.MAX_IDS);
        return shelf -> new ShelfWriter().pins(shelf.released(pins));
    }),
    MADE(256 * 1024, body -> {
        List<Made> made = body.made(Shelf.MAX_IDS);
        return done(shelf -> shelf.made(made));
    });

    private final int mostBytes;
    private final Function<ShelfReader, Function<Shelf, ShelfWriter>> call;

    ShelfRoute(int mostBytes, Function<ShelfReader, Function<Shelf, ShelfWriter>> call) {
        this.mostBytes = mostBytes;
        this.call = call;
    }

    /** Returns the path below the context. */
    public String path() {
        return "/api/peer/" + name().toLowerCase(Locale.ROOT);
    }

    /** Returns the route by which peers call {@code shelf}. */
    public PeerRoute to(Shelf shelf) {
        return new PeerRoute.Of(path(), mostBytes, true, (sender, body) -> answer(shelf, sender, body));
    }

    /** Returns the answer of {@code shelf} to the body. Throws MALFORMED, and what the shelf throws. */
    List<ByteBuffer> answer(Shelf shelf, NodeId sender, byte[] body) {
        ShelfReader reader = new ShelfReader(body, Optional.of(sender));
        Function<Shelf, ShelfWriter> read = call.apply(reader);
        reader.end();
        return read.apply(shelf).parts();
    }

    private static Function<Shelf, ShelfWriter> done(Consumer<Shelf> call) {
        return shelf -> {
            call.accept(shelf);
            return new ShelfWriter();
        };
    }

    private static <T> T only(List<T> items) {
        return items.stream().findFirst().orElseThrow(() -> MALFORMED.because("an id is missing"));
    }
}
