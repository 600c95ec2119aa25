package apidrive.piece;

import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.batch.Bulkhead;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.directory.features.store.Layout;
import apidrive.directory.features.store.Movable;
import apidrive.directory.features.store.Piece;
import apidrive.directory.features.store.PieceSet;
import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.Stripe;
import apidrive.directory.files.version.FileVersion;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.RangeReader;
import apidrive.object.read.StoredBytes;
import apidrive.piece.large.DirectUpload;
import apidrive.piece.large.LargePieces;

/** Moves objects to stores: from the chunks of the network, or from other stores. Thread-safe. */
public final class PieceMover {
    private static final Duration RETRY = Duration.ofSeconds(30);
    private static final long HEAP_PER_MOVE = 128 << 20;  // it keeps a whole stripe until the slowest store answers

    private final PieceTables tables;
    private final ObjectReader objectReader;
    private final PieceReader pieceReader;
    private final StripeReader stripeReader;
    private final StripeWriter writer;
    private final LargePieces large;
    private final InstantSource clock;
    private final Bulkhead moves = Bulkhead.ofHeap(HEAP_PER_MOVE, "too many uploads are waiting for stores");

    public PieceMover(PieceTables tables, ObjectReader objectReader, PieceReader pieceReader,
            StripeReader stripeReader, StripeWriter writer, LargePieces large, InstantSource clock) {
        this.tables = tables;
        this.objectReader = objectReader;
        this.pieceReader = pieceReader;
        this.stripeReader = stripeReader;
        this.writer = writer;
        this.large = large;
        this.clock = clock;
    }

    /**
     * Moves a version of a private file, and returns when all its pieces are stored. The layout overrides the policy
     * of the space from now on. Throws BUSY, STORE_UNAVAILABLE, QUOTA_EXCEEDED or FILE_NOT_FOUND; the file then stays
     * where it was. A locked or inline version also stays, without an error.
     */
    public void moveNow(String space, FileVersion version, Layout layout) {
        Movable object = tables.sets().object(space, version.content());
        if (version.inline().isPresent() || tables.sets().isLocked(object)) {
            return;
        }
        if (tables.deletions().areTooMany(object.space())) {
            throw QUOTA_EXCEEDED.because("your stores have not deleted many old files yet; check that they work");
        }
        Bulkhead.Permit permit = moves.acquire();
        try (permit) {
            Move move = begin(object, layout, true)
                    .orElseThrow(() -> STORE_UNAVAILABLE.because("the file was deleted"));
            boolean hasMore;
            do {
                hasMore = move.step();
            } while (hasMore);
        }
    }

    /** Whether enough stores are reachable and have free space for a move to this layout. */
    boolean canMove(Movable object, Layout layout) {
        List<Store> usable = tables.stores().usableBy(object.space(), layout.location());
        return StoreChoice.rank(object.pin(), usable, List.of(), 1).size() >= layout.requiredPieces(usable.size());
    }

    /**
     * Begins or resumes a move. Empty if the content is deleted, if another writer is moving it, or if it leaves the
     * object store for the servers, which still have its chunks.
     */
    Optional<Move> begin(Movable object, Layout layout, boolean isFixed) {
        if (!isFixed && layout.isCopiesOnServers() && tables.sets().returnToChunks(object, clock.instant())) {
            return Optional.empty();
        }
        return tables.sets().claim(object, layout, isFixed, clock.instant()).map(set -> new Move(object, set));
    }

    /** The move of one object, stripe by stripe. */
    final class Move {
        private final Movable object;
        private final PieceSet set;
        private StoredBytes source;  // null before the first step
        private int stripe;

        private Move(Movable object, PieceSet set) {
            this.object = object;
            this.set = set;
        }

        /**
         * Stores one stripe, and switches reads to the pieces after the last. Returns whether stripes are left. After
         * an exception the move is over, and a later one resumes it.
         */
        boolean step() {
            try {
                if (source == null) {
                    source = objectReader.openStored(object.root(),
                            pieceReader.of(object.space(), _ -> object.pin()));
                }
                if (stripe < set.stripes(source.size())) {
                    tables.pieces().stripe(set, stripe).ifPresentOrElse(this::verify,
                            set.layout().isInObjectStore() ? this::writeLarge : this::write);
                    stripe++;
                }
                if (stripe < set.stripes(source.size())) {
                    return true;
                }
                if (!tables.sets().activate(object, set, source.size(), clock.instant())) {
                    throw STORE_UNAVAILABLE.because("a store failed, or the file was deleted or locked meanwhile");
                }
                return false;
            } catch (ProblemException e) {
                tables.sets().postpone(set, e.detail(), clock.instant().plus(RETRY));
                throw e;
            }
        }

        /** The rows of an earlier attempt may come from a backup, and their pieces may be gone. */
        private void verify(Stripe written) {
            tables.sets().extendClaim(set, clock.instant());
            for (Piece piece : written.pieces()) {
                if (piece.place().filter(place -> isGone(piece, place)).isPresent()) {
                    tables.sets().abandon(set, clock.instant());
                    throw STORE_UNAVAILABLE.because("pieces of an interrupted move are missing");
                }
            }
        }

        /** Throws STORE_UNAVAILABLE if the store may only be asleep. */
        private boolean isGone(Piece piece, Piece.Place place) {
            if (!place.store().isUsable() || piece.isDamaged()) {
                return true;
            }
            return set.layout().isInObjectStore() ? !large.verify(piece) : stripeReader.fetch(piece).isEmpty();
        }

        private void writeLarge() {
            Store store = tables.stores().objectStore().filter(Store::isUsable)
                    .orElseThrow(() -> STORE_UNAVAILABLE.because("the object store is being removed"));
            long from = (long) stripe * set.stripeBytes();
            long to = Math.min(from + set.stripeBytes(), source.size());
            try (DirectUpload upload =
                            new DirectUpload(large, store, () -> tables.sets().extendClaim(set, clock.instant()));
                    RangeReader range = source.openRange(from, to)) {
                DataInputStream in = new DataInputStream(range.stream());
                for (long position = from; position < to; position += Chunk.MAX_BYTES) {
                    byte[] leaf = new byte[(int) Math.min(Chunk.MAX_BYTES, to - position)];
                    in.readFully(leaf);
                    upload.add(Chunk.of(leaf));
                }
                tables.pieces().add(new Stripe(set, stripe, upload.finish()), clock.instant());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void write() {
            Layout layout = set.layout();
            Map<Integer, byte[]> coded = new LinkedHashMap<>();
            new ReedSolomon(layout.data()).encode(read(), layout.parity())
                    .forEach(bytes -> coded.put(coded.size(), bytes));
            List<Store> usable = tables.stores().usableBy(set.space(), layout.location());
            Instant now = clock.instant();
            StripeWriter.Result result = writer.write(set.id(), coded, usable, List.of(), now);
            int required = layout.requiredPieces(usable.size());
            if (result.written().size() < required) {
                writer.discard(result.written(), now);
                throw STORE_UNAVAILABLE.because(required + " " + layout.location().description() + " are needed, but "
                        + "only " + result.written().size() + " are reachable and have free space"
                        + result.failure().map(failure -> "; " + failure).orElse(""));
            }
            Map<Integer, Piece> pieces = new LinkedHashMap<>();
            result.written().forEach(piece -> pieces.put(piece.number(), piece));
            List<Piece> all = coded.keySet().stream().map(number ->
                    pieces.computeIfAbsent(number, _ -> Piece.of(number, coded.get(number)))).toList();
            tables.pieces().add(new Stripe(set, stripe, all), clock.instant());
        }

        /** If the stores withhold the pieces, uses an earlier coding whose pieces are not deleted yet. */
        private byte[] read() {
            try {
                return read(source);
            } catch (ProblemException failure) {
                List<StoredBytes> codings = pieceReader.allCodings(object.pin(), ChunkId.of(object.root()));
                for (StoredBytes earlier : codings.stream().skip(1).toList()) {
                    try {
                        byte[] bytes = read(earlier);
                        source = earlier;
                        return bytes;
                    } catch (ProblemException e) {
                        failure.addSuppressed(e);
                    }
                }
                throw failure;
            }
        }

        private byte[] read(StoredBytes coding) {
            long from = (long) stripe * set.stripeBytes();
            int length = (int) Math.min(set.stripeBytes(), coding.size() - from);
            try (RangeReader range = coding.openRange(from, from + length)) {
                byte[] bytes = new byte[length];
                new DataInputStream(range.stream()).readFully(bytes);
                return bytes;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
