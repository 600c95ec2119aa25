package apidrive.directory.features.store;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.wire.Digest;

/**
 * One piece of a stripe.
 *
 * @param number    from 0; data pieces come before parity pieces
 * @param place     empty if there was no store for it
 * @param isDamaged whether it has no place, or its store has lost or changed it
 * @param blocks    in the object store, a hash for each MiB, of which {@code sha256} is the hash; otherwise empty
 */
public record Piece(int number, int size, Digest sha256, Optional<Place> place, boolean isDamaged,
        List<Digest> blocks) {

    /** The size of the largest piece outside the object store. */
    public static final int MAX_BYTES = 1 << 20;
    /** The size of the largest piece in the object store: 100 TB of large files have 400,000 rows. */
    public static final int MAX_LARGE_BYTES = 256 << 20;

    /** A key in a store. Each attempt to write a piece uses a new key, so a late deletion never hits a newer piece. */
    public record Place(Store store, UUID key) {
    }

    /** Returns a piece with these bytes that has no place yet. */
    public static Piece of(int number, byte[] bytes) {
        return new Piece(number, bytes.length, Digest.of(bytes), Optional.empty(), true, List.of());
    }

    /** Returns the only piece of a stripe in the object store, with no place yet. */
    public static Piece ofBlocks(int size, List<Digest> blocks) {
        return new Piece(0, size, Digest.of(Digest.join(blocks)), Optional.empty(), true, List.copyOf(blocks));
    }

    /** Returns this piece after it was written and verified. */
    public Piece at(Place written) {
        return new Piece(number, size, sha256, Optional.of(written), false, blocks);
    }

    public boolean matches(byte[] bytes) {
        return Digest.of(bytes).equals(sha256);
    }

    /** Whether nothing is known to be wrong with the piece or its store. */
    public boolean isAvailable() {
        return !isDamaged && place.orElseThrow().store().failure().isEmpty();
    }
}
